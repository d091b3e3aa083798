package io.flotilla.broker.http;

/**
 * The response to an HTTP request.
 *
 * @param status the HTTP status code
 * @param contentType of the body
 */
public record PageResponse(int status, String contentType, String body) {
    static final String PLAIN_TEXT = "text/plain; charset=utf-8";
    private static final String JSON = "application/json";

    public static PageResponse text(int status, String line) {
        return new PageResponse(status, PLAIN_TEXT, line + "\n");
    }

    public static PageResponse json(int status, String body) {
        return new PageResponse(status, JSON, body);
    }
}
