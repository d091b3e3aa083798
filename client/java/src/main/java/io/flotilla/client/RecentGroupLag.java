package io.flotilla.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A consumer group with the lag that its coordinator measures every 10 seconds.
 *
 * @param summary the group as it is now, without lag
 * @param topics the topics that the caller may describe; empty if the group is not measured yet, or if the coordinator is
 *     older than 0.3.0
 * @param rebalancingFor for how long each measurement has found the group rebalancing; empty if the last one did not
 */
public record RecentGroupLag(GroupSummary summary, List<TopicLag> topics, Optional<Duration> rebalancingFor) {
    /**
     * The lag in one topic.
     *
     * @param records the unprocessed records of the partitions whose lag is known; empty if there are no such partitions
     * @param age of the oldest unprocessed record; empty if unknown
     * @param stall a partition whose committed offset is below its log start offset, or else the one that has stalled longest
     */
    public record TopicLag(
            String topic,
            OptionalLong records,
            Optional<Duration> age,
            int unknownPartitionCount,
            Optional<Stall> stall) {}

    /**
     * A partition in which the group does not advance.
     *
     * @param committedOffset empty if nothing is committed
     * @param duration for how long the committed offset has not changed while there was lag. It restarts when the group gets
     *     its first member or loses its last, and with a new coordinator
     * @param appendedRecords in that time
     * @param behindTransaction whether one transaction has been open in the partition for all that time
     */
    public record Stall(
            TopicPartition partition,
            OptionalLong committedOffset,
            long logStartOffset,
            long lagRecords,
            Duration duration,
            long appendedRecords,
            boolean behindTransaction) {
        /** Returns whether records were deleted before the group committed them. */
        public boolean isBelowLogStart() {
            return committedOffset.isPresent() && committedOffset.getAsLong() < logStartOffset;
        }
    }

    public RecentGroupLag {
        topics = List.copyOf(topics);
    }
}
