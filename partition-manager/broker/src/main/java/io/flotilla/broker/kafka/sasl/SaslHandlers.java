package io.flotilla.broker.kafka.sasl;

import io.flotilla.broker.config.listener.SecurityMode;
import io.flotilla.broker.kafka.Handlers;
import io.flotilla.broker.kafka.RefusalLog;
import io.flotilla.broker.kafka.Response;
import io.flotilla.thirdparty.kafka.common.message.SaslAuthenticateRequestData;
import io.flotilla.thirdparty.kafka.common.message.SaslAuthenticateResponseData;
import io.flotilla.thirdparty.kafka.common.message.SaslHandshakeRequestData;
import io.flotilla.thirdparty.kafka.common.message.SaslHandshakeResponseData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.concurrent.CompletableFuture;

/** Rejects SASL requests that their listener does not accept, or that arrive on a connection that is already being served. */
public final class SaslHandlers {
    private static final short OUT_OF_PLACE = Errors.ILLEGAL_SASL_STATE.code();

    private SaslHandlers() {}

    public static void add(Handlers handlers, SecurityMode mode) {
        String why = mode == SecurityMode.OFF
                ? "the client speaks SASL, and this broker has security=off; set security.protocol=PLAINTEXT"
                : "this listener does not accept SASL on this connection, or not after other requests; set the"
                        + " security.protocol that the listener has, which is SASL_SSL unless it names another";
        RefusalLog log = new RefusalLog();
        handlers.with(SaslHandshakeRequestData.class, (request, context) -> {
            log.refused(context.host(), why); // the response has no message field
            return CompletableFuture.completedFuture(
                    Response.of(new SaslHandshakeResponseData().setErrorCode(OUT_OF_PLACE)));
        });
        handlers.with(
                SaslAuthenticateRequestData.class,
                (request, context) -> CompletableFuture.completedFuture(Response.of(new SaslAuthenticateResponseData()
                        .setErrorCode(OUT_OF_PLACE)
                        .setErrorMessage(why))));
    }
}
