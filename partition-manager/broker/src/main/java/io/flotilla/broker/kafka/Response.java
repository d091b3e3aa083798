package io.flotilla.broker.kafka;

import io.flotilla.thirdparty.kafka.common.protocol.ApiMessage;
import java.util.Optional;

/**
 * The result of handling a request.
 *
 * @param message empty if the client expects no response
 * @param closesConnection whether the connection closes afterward, the only way to report a failure to such a client
 * @param onSent called once, when the message has been sent or discarded
 */
public record Response(Optional<ApiMessage> message, boolean closesConnection, Runnable onSent) {
    /** Sends nothing. */
    public static final Response NONE = new Response(Optional.empty(), false, Response::doNothing);

    /** Closes the connection. */
    public static final Response CLOSE = new Response(Optional.empty(), true, Response::doNothing);

    public static Response of(ApiMessage message) {
        return new Response(Optional.of(message), false, Response::doNothing);
    }

    private static void doNothing() {}

    public static Response of(ApiMessage message, Runnable left) {
        return new Response(Optional.of(message), false, left);
    }
}
