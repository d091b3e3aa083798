package io.flotilla.broker.observability;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.disk.DiskMonitor;
import io.flotilla.broker.disk.SpaceLevel;
import io.flotilla.broker.health.PartitionStatus;
import io.flotilla.broker.health.ReplicaReports;
import io.flotilla.broker.metadata.BrokerMetadata;
import io.flotilla.broker.metadata.VoterMetadata;
import io.flotilla.broker.metrics.Metric;
import io.flotilla.broker.metrics.Samples;
import io.flotilla.broker.peer.replica.ReplicaSurvey;
import io.flotilla.broker.voter.MetadataRole;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.partition.repair.ScrubProgress;
import io.flotilla.raftlog.partition.replica.PartitionHost;
import io.flotilla.raftlog.raft.GroupProgress;
import java.time.Duration;
import java.util.Optional;

/** Collects the metrics of the metadata, the replicas, the disk and background work at each scrape. */
public record ClusterMetricsCollector(
        BrokerConfig config,
        BrokerMetadata metadata,
        MetadataRole role,
        PartitionHost partitions,
        DiskMonitor disk,
        ReplicaSurvey survey) {
    private static final double MILLIS_PER_SECOND = 1_000;

    /** The longest that a scrape waits for another broker. */
    private static final Duration SURVEY_TIMEOUT = Duration.ofSeconds(1);

    public void collect(Samples samples) {
        collectMetadata(samples);
        collectDisk(samples);
        new ReplicaMetricsCollector(config.metricsPartitionsMax())
                .collect(
                        samples,
                        metadata.image(),
                        partitions.statistics(),
                        config.capacity().replicasMax());
        ScrubProgress scrub = partitions.scrubProgress();
        samples.add(Metric.SCRUB_BYTES, scrub.checkedBytes());
        samples.add(Metric.SCRUB_ROUNDS, scrub.rounds());
        samples.add(Metric.SCRUB_TIME, scrub.lastRoundEndedMillis() / MILLIS_PER_SECOND);
        samples.add(Metric.FETCHED_BYTES, partitions.fetchedBytes());
    }

    private void collectMetadata(Samples samples) {
        MetadataImage image = metadata.image();
        samples.add(Metric.METADATA_VERSION, image.version());
        samples.add(Metric.BROKERS, image.brokers().size());
        samples.add(Metric.TOPICS, image.topics().size());
        samples.add(Metric.PARTITIONS, image.partitionCount());
        Optional<Integer> leader = metadata.quorum().leader();
        samples.add(Metric.METADATA_LEADER_KNOWN, leader.isPresent());
        boolean leads = leader.equals(Optional.of(config.nodeId()));
        samples.add(Metric.METADATA_LEADER, leads);
        // Only the leader counts, so that the sum over all brokers is the cluster's count.
        samples.add(Metric.OFFLINE, leads ? offlinePartitions(image) : 0);
        samples.add(
                Metric.METADATA_LAG,
                role.voter()
                        .flatMap(VoterMetadata::progress)
                        .map(GroupProgress::applyLag)
                        .orElse(0L));
    }

    /** Counts the cluster's partitions without a leader, including those that have no running replica to report it. */
    private long offlinePartitions(MetadataImage image) {
        ReplicaReports reports =
                survey.query(image, image.topics().values(), SURVEY_TIMEOUT).join();
        return image.topics().values().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> PartitionStatus.of(image, topic, partition, reports)))
                .filter(status -> status.leader().isEmpty())
                .count();
    }

    private void collectDisk(Samples samples) {
        samples.add(Metric.DISK_FREE, config.dataDirectory().toFile().getUsableSpace());
        samples.add(Metric.DISK_TOTAL, config.dataDirectory().toFile().getTotalSpace());
        samples.add(Metric.DISK_RESERVE, config.disk().reserveBytes());
        samples.add(Metric.DISK_LEVEL, number(disk.level()));
    }

    /** Returns the value that {@link Metric#DISK_LEVEL} documents. */
    private static long number(SpaceLevel level) {
        return switch (level) {
            case ENOUGH -> 0;
            case LOW -> 1;
            case CRITICAL -> 2;
        };
    }
}
