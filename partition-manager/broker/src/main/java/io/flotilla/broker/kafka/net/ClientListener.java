package io.flotilla.broker.kafka.net;

import io.flotilla.protocol.address.HostPort;

/**
 * One listener for Kafka clients.
 *
 * @param name in upper case
 * @param address as bound or as advertised
 */
public record ClientListener(String name, HostPort address, ListenerProtocol protocol) {
    public ClientListener at(HostPort other) {
        return new ClientListener(name, other, protocol);
    }
}
