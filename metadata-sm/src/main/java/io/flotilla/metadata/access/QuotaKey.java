package io.flotilla.metadata.access;

import java.util.Arrays;
import java.util.Optional;

/** The quantity that a quota limits, on each broker separately. The rates are Kafka's, in bytes per second. */
public enum QuotaKey {
    PRODUCER_BYTE_RATE("producer_byte_rate"),
    CONSUMER_BYTE_RATE("consumer_byte_rate"),
    /** Only a user without a client id can have this limit. */
    CONNECTIONS_MAX("connections_max");

    private final String text;

    QuotaKey(String text) {
        this.text = text;
    }

    public static Optional<QuotaKey> named(String text) {
        return Arrays.stream(values()).filter(known -> known.text.equals(text)).findFirst();
    }

    public String text() {
        return text;
    }
}
