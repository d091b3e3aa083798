package io.flotilla.client;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A quota has limits, each of which every broker keeps by itself.
 *
 * @param limits by their names, in the order of the alphabet
 */
public record Quota(QuotaSubject subject, Map<String, Long> limits) {
    /** Bytes a second that may be written. */
    public static final String PRODUCER_BYTE_RATE = "producer_byte_rate";

    /** Bytes a second that may be read. */
    public static final String CONSUMER_BYTE_RATE = "consumer_byte_rate";

    /** Connections at one time; for a user without a client id only. */
    public static final String CONNECTIONS_MAX = "connections_max";

    public Quota {
        limits = Collections.unmodifiableMap(new TreeMap<>(limits));
    }
}
