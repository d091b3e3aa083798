package io.flotilla.console.monitor;

import io.flotilla.cli.diagnosis.PartitionState;
import io.flotilla.client.ReplicaDescription;
import io.flotilla.client.ReplicaStatistics;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/**
 * The sums over a topic's partitions. A sum is empty if a part of it is unknown.
 *
 * @param records the readable offsets, which include those of compacted records and of transaction markers
 * @param bytes the size of one replica of each partition
 */
public record TopicTotals(
        OptionalLong records,
        OptionalLong bytes,
        OptionalDouble recordsPerSecond,
        int offline,
        int underReplicated,
        PartitionState.Health health) {
    /** For a topic that is not sampled yet. */
    public static final TopicTotals UNKNOWN = new TopicTotals(
            OptionalLong.empty(), OptionalLong.empty(), OptionalDouble.empty(), 0, 0, PartitionState.Health.UNKNOWN);

    /** @param earlier the partitions {@code seconds} ago */
    static TopicTotals of(List<PartitionState> partitions, List<PartitionState> earlier, double seconds) {
        OptionalLong end = sum(partitions, ReplicaDescription::highWatermark);
        OptionalLong earlierEnd =
                earlier.isEmpty() ? OptionalLong.empty() : sum(earlier, ReplicaDescription::highWatermark);
        boolean hasRate =
                seconds > 0 && end.isPresent() && earlierEnd.isPresent() && end.getAsLong() >= earlierEnd.getAsLong();
        return new TopicTotals(
                sum(partitions, replica -> replica.highWatermark() - replica.logStartOffset()),
                partitions.stream().map(TopicTotals::bytesOf).reduce(OptionalLong.of(0), TopicTotals::plus),
                hasRate
                        ? OptionalDouble.of((end.getAsLong() - earlierEnd.getAsLong()) / seconds)
                        : OptionalDouble.empty(),
                count(partitions, PartitionState.Health.OFFLINE),
                count(partitions, PartitionState.Health.UNDER_REPLICATED),
                partitions.stream()
                        .map(PartitionState::health)
                        .min(Comparator.naturalOrder())
                        .orElse(PartitionState.Health.UNKNOWN));
    }

    public TopicTotals withoutSize() {
        return new TopicTotals(records, OptionalLong.empty(), recordsPerSecond, offline, underReplicated, health);
    }

    /** Returns the size of a partition's largest replica. */
    public static OptionalLong bytesOf(PartitionState partition) {
        return partition.replicas().entrySet().stream()
                .filter(replica -> partition.isOpenOn(replica.getKey()))
                .flatMap(replica -> replica.getValue().statistics().stream())
                .mapToLong(ReplicaStatistics::logBytes)
                .max();
    }

    private static OptionalLong sum(List<PartitionState> partitions, ToLongFunction<ReplicaDescription> value) {
        return partitions.stream()
                .map(partition -> partition.highest(value))
                .reduce(OptionalLong.of(0), TopicTotals::plus);
    }

    private static OptionalLong plus(OptionalLong one, OptionalLong other) {
        return one.isPresent() && other.isPresent()
                ? OptionalLong.of(one.getAsLong() + other.getAsLong())
                : OptionalLong.empty();
    }

    private static int count(List<PartitionState> partitions, PartitionState.Health health) {
        return (int) partitions.stream()
                .filter(partition -> partition.health() == health)
                .count();
    }
}
