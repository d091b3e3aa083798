package io.flotilla.console.http;

import java.util.function.Function;

/**
 * One path of the API.
 *
 * @param handler returns a {@link Download}, or an object to send as JSON
 */
public record Route(String method, Function<Request, Object> handler) {
    /** Bytes that a browser saves and never displays. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Download(byte[] bytes) {}

    public static Route get(Function<Request, Object> handler) {
        return new Route("GET", handler);
    }

    public static Route post(Function<Request, Object> handler) {
        return new Route("POST", handler);
    }
}
