package io.flotilla.broker.config;

import static io.flotilla.broker.config.ConfigKey.integer;

import io.flotilla.broker.config.coordinator.TransactionSettings;
import java.time.Duration;
import java.util.List;

/** The broker settings for transactions. */
final class TransactionKeys {
    private static final ConfigKey TIMEOUT_MAX = integer(
            "transaction.max.timeout.ms",
            1,
            Integer.MAX_VALUE,
            "3600000",
            "The longest transaction timeout that a producer can request, in milliseconds.");
    private static final ConfigKey ABORT_DELAY = integer(
            "transaction.abort.timed.out.transaction.cleanup.interval.ms",
            0,
            Integer.MAX_VALUE,
            "10000",
            "How long after its timeout a transaction is aborted, in milliseconds. Until then its producer can end it"
                    + " without being fenced.");
    private static final ConfigKey ID_RETENTION = integer(
            "transactional.id.expiration.ms",
            1,
            Integer.MAX_VALUE,
            "604800000",
            "The milliseconds after which an unused transactional id is forgotten.");
    private static final ConfigKey VERSION = integer(
            "transaction.version",
            1,
            2,
            "2",
            "The transaction protocol that Kafka clients are offered. Clients that do not know the second"
                    + " (KIP-890) use the first regardless. Give all brokers the same value.");

    static final List<ConfigKey> ALL = List.of(TIMEOUT_MAX, ABORT_DELAY, ID_RETENTION, VERSION);

    private TransactionKeys() {}

    static TransactionSettings of(Settings settings) {
        return new TransactionSettings(
                Duration.ofMillis(settings.number(TIMEOUT_MAX)),
                Duration.ofMillis(settings.number(ABORT_DELAY)),
                Duration.ofMillis(settings.number(ID_RETENTION)),
                settings.integer(VERSION));
    }
}
