package io.flotilla.client;

import java.time.Duration;
import java.util.List;

/**
 * The connections of one broker, without those that use a broker's certificate.
 *
 * @param clients the open connections, then the closed ones, most recent first; at most 1,000
 * @param omitted the number of connections that are not listed
 * @param observedFor how far back the broker knows all closed connections; at most the time since its start
 * @param securityRequired whether the broker has {@code security=required}
 */
public record BrokerClients(List<ClientSummary> clients, int omitted, Duration observedFor, boolean securityRequired) {
    public BrokerClients {
        clients = List.copyOf(clients);
    }
}
