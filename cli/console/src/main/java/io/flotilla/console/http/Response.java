package io.flotilla.console.http;

import java.util.Map;

/** What the server sends. */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Response(int status, String contentType, byte[] body) {
    static final String BYTES = "application/octet-stream";

    private static final String JSON = "application/json; charset=utf-8";

    static Response of(Object result) {
        return result instanceof Route.Download download
                ? new Response(200, BYTES, download.bytes())
                : new Response(200, JSON, JsonCodec.encode(result));
    }

    static Response of(HttpError error) {
        return new Response(
                error.status(), JSON, JsonCodec.encode(Map.of("error", String.valueOf(error.getMessage()))));
    }
}
