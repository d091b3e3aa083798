package io.flotilla.client;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A set of limits, which each broker enforces independently.
 *
 * @param limits the limits by name, in alphabetical order
 */
public record Quota(QuotaSubject subject, Map<String, Long> limits) {
    /** The bytes per second that may be produced. */
    public static final String PRODUCER_BYTE_RATE = "producer_byte_rate";

    /** The bytes per second that may be consumed. */
    public static final String CONSUMER_BYTE_RATE = "consumer_byte_rate";

    /** The number of concurrent connections; only for a user without a client id. */
    public static final String CONNECTIONS_MAX = "connections_max";

    public Quota {
        limits = Collections.unmodifiableMap(new TreeMap<>(limits));
    }
}
