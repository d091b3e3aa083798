package io.flotilla.broker.kafka.admin;

import io.flotilla.broker.kafka.Handlers;
import io.flotilla.manager.ClusterMetadata;
import java.util.Optional;

/**
 * The release of Kafka that a broker names to tools, which choose their features by it. It is the last one whose features Flotilla has:
 * 4.1 and 4.2 add share groups and streams groups.
 */
final class KafkaVersion {
    static final String NAME = "4.0-IV3";

    /** Kafka's level of {@code metadata.version} for that release. */
    private static final short METADATA_LEVEL = 25;

    /** The level of {@code group.version} with the consumer protocol (KIP-848). */
    private static final short GROUP_LEVEL = 1;

    private KafkaVersion() {}

    static void advertise(Handlers handlers, ClusterMetadata metadata) {
        advertise(handlers, metadata, "metadata.version", METADATA_LEVEL);
        advertise(handlers, metadata, "group.version", GROUP_LEVEL);
    }

    private static void advertise(Handlers handlers, ClusterMetadata metadata, String feature, short level) {
        handlers.advertise(() -> Optional.of(
                new Handlers.Feature(feature, level, level, metadata.image().version())));
    }
}
