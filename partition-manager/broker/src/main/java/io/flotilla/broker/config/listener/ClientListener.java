package io.flotilla.broker.config.listener;

import io.flotilla.protocol.address.HostPort;

/**
 * One listener for Kafka clients.
 *
 * @param name in upper case
 * @param address as bound or as advertised
 */
public record ClientListener(String name, HostPort address, ListenerProtocol protocol) {
    /** The name of the listener of a broker that has only one. */
    public static final String DEFAULT_NAME = "KAFKA";

    public ClientListener at(HostPort other) {
        return new ClientListener(name, other, protocol);
    }
}
