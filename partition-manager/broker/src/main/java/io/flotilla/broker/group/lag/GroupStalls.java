package io.flotilla.broker.group.lag;

import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.rules.OpenTransaction;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * For how long groups have not advanced, across measurements of their lag. Pure. It keeps only what the last measurement
 * found, so it has at most one entry for each partition that a group reads.
 */
public final class GroupStalls {
    public static final GroupStalls NONE = new GroupStalls(Map.of(), Map.of(), 0);

    /** One group in one measurement. */
    public record Measurement(String group, boolean hasMembers, boolean rebalancing, List<PartitionLag> partitions) {}

    /**
     * A partition in which a group does not advance.
     *
     * @param appendedRecords since the stall began
     * @param behindTransaction whether one transaction has been open in the partition since then
     */
    public record Stall(PartitionLag lag, Duration duration, long appendedRecords, boolean behindTransaction) {}

    /** @param first the lag when the stall began */
    private record Tracked(boolean hasMembers, long sinceMillis, PartitionLag first, PartitionLag latest) {
        Stall at(long nowMillis) {
            Optional<Long> transaction = first.openTransaction().map(OpenTransaction::firstOffset);
            return new Stall(
                    latest,
                    Duration.ofMillis(nowMillis - sinceMillis),
                    latest.highWatermark().orElse(0) - first.highWatermark().orElse(0),
                    transaction.isPresent()
                            && transaction.equals(latest.openTransaction().map(OpenTransaction::firstOffset)));
        }
    }

    private final Map<String, Map<PartitionId, Tracked>> stalls;
    private final Map<String, Long> rebalancingSinceMillis;
    private final long measuredMillis;

    private GroupStalls(
            Map<String, Map<PartitionId, Tracked>> stalls,
            Map<String, Long> rebalancingSinceMillis,
            long measuredMillis) {
        this.stalls = stalls;
        this.rebalancingSinceMillis = rebalancingSinceMillis;
        this.measuredMillis = measuredMillis;
    }

    /** @param nowMillis by a monotonic clock */
    public GroupStalls after(Stream<Measurement> groups, long nowMillis) {
        Map<String, Map<PartitionId, Tracked>> nextStalls = new HashMap<>();
        Map<String, Long> nextRebalances = new HashMap<>();
        groups.forEach(group -> {
            if (group.rebalancing()) {
                nextRebalances.put(group.group(), rebalancingSinceMillis.getOrDefault(group.group(), nowMillis));
            }
            for (PartitionLag lag : group.partitions()) {
                if (lag.records().orElse(0) > 0 || isBelowLogStart(lag)) {
                    nextStalls
                            .computeIfAbsent(group.group(), name -> new HashMap<>())
                            .put(lag.partition(), track(group, lag, nowMillis));
                }
            }
        });
        return new GroupStalls(nextStalls, nextRebalances, nowMillis);
    }

    private Tracked track(Measurement group, PartitionLag lag, long nowMillis) {
        Tracked before = stalls.getOrDefault(group.group(), Map.of()).get(lag.partition());
        return before != null
                        && before.hasMembers() == group.hasMembers()
                        && before.first().committed().equals(lag.committed())
                ? new Tracked(before.hasMembers(), before.sinceMillis(), before.first(), lag)
                : new Tracked(group.hasMembers(), nowMillis, lag, lag);
    }

    /** Returns the time from the first to the last of the consecutive measurements that found the group rebalancing. */
    public Optional<Duration> rebalancingFor(String group) {
        return Optional.ofNullable(rebalancingSinceMillis.get(group))
                .map(since -> Duration.ofMillis(measuredMillis - since));
    }

    /** Returns one stall for each topic id: a committed offset below the log start offset, or else the longest stall. */
    public Map<UUID, Stall> worstByTopic(String group) {
        Comparator<Stall> severity = Comparator.comparing((Stall stall) -> isBelowLogStart(stall.lag()))
                .thenComparing(Stall::duration)
                .thenComparing(stall -> -stall.lag().partition().partition());
        return stalls.getOrDefault(group, Map.of()).values().stream()
                .map(tracked -> tracked.at(measuredMillis))
                .filter(GroupStalls::isSignificant)
                .collect(Collectors.toMap(
                        stall -> stall.lag().partition().topicId(), stall -> stall, BinaryOperator.maxBy(severity)));
    }

    /** Some applications commit the offset of the last record instead of the next one, and so always lag by one. */
    private static boolean isSignificant(Stall stall) {
        return isBelowLogStart(stall.lag())
                || (!stall.duration().isZero() && (stall.lag().records().orElse(0) > 1 || stall.behindTransaction()));
    }

    private static boolean isBelowLogStart(PartitionLag lag) {
        return lag.committed().isPresent()
                && lag.committed().getAsLong() < lag.logStart().orElse(0);
    }
}
