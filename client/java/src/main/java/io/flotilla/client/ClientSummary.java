package io.flotilla.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A client's connection to a broker.
 *
 * @param protocol {@code kafka}, {@code grpc} or {@code http}
 * @param host the client's IP address
 * @param port the client's port; 0 if it is not known
 * @param user empty if the client has not authenticated
 * @param clientId as the client sent it, so escape it for display; only Kafka's clients have one
 * @param refusals why {@code security=required} would reject the connection or a request on it
 * @param closedAgo empty while the connection is open
 * @param software the client library and its version as the client reported them, so escape it for display; empty if unknown
 * @param receivedBytes what the broker has received on the connection; empty for HTTP
 * @param sentBytes what the broker has sent on the connection; empty for HTTP
 */
public record ClientSummary(
        String protocol,
        String host,
        int port,
        boolean tls,
        Optional<String> user,
        String clientId,
        List<String> refusals,
        Optional<Duration> closedAgo,
        String software,
        OptionalLong receivedBytes,
        OptionalLong sentBytes) {
    public ClientSummary {
        refusals = List.copyOf(refusals);
    }
}
