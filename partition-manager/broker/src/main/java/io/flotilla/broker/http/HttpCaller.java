package io.flotilla.broker.http;

import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * The client of an HTTP request.
 *
 * @param host its IP address
 * @param session empty for plain text
 * @param authorization the header of that name
 */
public record HttpCaller(String host, Optional<SSLSession> session, Optional<String> authorization) {
    /** The header must not reach a log. */
    @Override
    public String toString() {
        return "HTTP client at " + host;
    }
}
