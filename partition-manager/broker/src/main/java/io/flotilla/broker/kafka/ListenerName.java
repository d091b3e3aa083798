package io.flotilla.broker.kafka;

import io.flotilla.broker.config.listener.ClientListener;

/**
 * The listener that a request came in on. A response names each broker by the address of its listener of the same name.
 *
 * @param value in upper case
 * @param first whether it is the broker's first Kafka listener. If names do not match, first listeners match each other, because
 *     below feature level 5 the metadata has only that address, without a name
 */
public record ListenerName(String value, boolean first) {
    /** The listener of a broker that has only one. */
    public static final ListenerName DEFAULT = new ListenerName(ClientListener.DEFAULT_NAME, true);
}
