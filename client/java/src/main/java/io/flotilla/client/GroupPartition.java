package io.flotilla.client;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A consumer group's lag in one partition.
 *
 * @param committedOffset the next record to process; empty if nothing is committed, in which case the lag is all
 *     records, or none if the members start at the end
 * @param highWatermark the offset after the last readable record; empty if the partition's leader has not responded
 * @param lagRecords the number of unprocessed records, 0 or more; empty if unknown, for example if the leader has not
 *     responded, or if nothing is committed and the members start at a timestamp or an offset
 * @param lag the age of the first unprocessed record, by its timestamp or an earlier one of the same batch; zero if
 *     there is no such record; empty if unknown
 * @param logStartOffset the offset of the first readable record; empty if the partition's leader has not responded, or
 *     if the coordinator is older than 0.3.0
 * @param openTransaction the oldest one of the partition
 */
public record GroupPartition(
        TopicPartition partition,
        OptionalLong committedOffset,
        OptionalLong highWatermark,
        OptionalLong lagRecords,
        Optional<Duration> lag,
        OptionalLong logStartOffset,
        Optional<OpenTransaction> openTransaction) {
    /** Describes a partition without an open transaction. */
    public GroupPartition(
            TopicPartition partition,
            OptionalLong committedOffset,
            OptionalLong highWatermark,
            OptionalLong lagRecords,
            Optional<Duration> lag,
            OptionalLong logStartOffset) {
        this(partition, committedOffset, highWatermark, lagRecords, lag, logStartOffset, Optional.empty());
    }

    /** Describes a partition whose log start offset is not known. */
    public GroupPartition(
            TopicPartition partition,
            OptionalLong committedOffset,
            OptionalLong highWatermark,
            OptionalLong lagRecords,
            Optional<Duration> lag) {
        this(partition, committedOffset, highWatermark, lagRecords, lag, OptionalLong.empty());
    }

    /** Returns whether records are known to have been deleted before the group committed them. The lag does not count them. */
    public boolean isCommittedBelowLogStart() {
        return committedOffset.isPresent() && committedOffset.getAsLong() < logStartOffset.orElse(0);
    }
}
