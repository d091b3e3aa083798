package io.flotilla.broker;

import io.flotilla.broker.health.PartitionStatus;
import io.flotilla.broker.health.ReplicaReports;
import io.flotilla.metadata.MetadataImage;
import java.time.Duration;
import java.util.Optional;

/** Counts the cluster's partitions without a leader, including those that have no running replica to report it. */
final class OfflinePartitions {
    /** The longest that a scrape waits for another broker. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private OfflinePartitions() {}

    /** Returns 0 unless this broker leads the metadata, so that the sum over all brokers is the cluster's count. */
    static long countedBy(ClusterMember member) {
        if (!member.metadata()
                .quorum()
                .leader()
                .equals(Optional.of(member.self().nodeId()))) {
            return 0;
        }
        MetadataImage image = member.metadata().image();
        ReplicaReports reports =
                member.survey().query(image, image.topics().values(), TIMEOUT).join();
        return image.topics().values().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> PartitionStatus.of(image, topic, partition, reports)))
                .filter(status -> status.leader().isEmpty())
                .count();
    }
}
