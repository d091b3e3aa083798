package io.flotilla.raftlog.partition;

import io.flotilla.protocol.record.RecordBatch;

/**
 * The location of an acknowledged batch.
 *
 * @param baseOffset the offset of its first record
 * @param lastOffset the offset of its last record
 * @param leaderEpoch the epoch of the leader that appended it
 * @param duplicate whether the batch had been appended before; the offsets are then the original ones
 * @param appendTimeMillis the leader's wall-clock time at the proposal, in milliseconds since the epoch
 * @param maxTimestamp the largest timestamp of the stored batch, for a duplicate and with {@code logAppendTime}; otherwise -1
 * @param logAppendTime whether the leader gave every record the timestamp {@code maxTimestamp}
 */
public record AppendResult(
        long baseOffset,
        long lastOffset,
        int leaderEpoch,
        boolean duplicate,
        long appendTimeMillis,
        long maxTimestamp,
        boolean logAppendTime) {
    /** Creates the result of a batch whose timestamps its producer knows. */
    public AppendResult(long baseOffset, long lastOffset, int leaderEpoch, boolean duplicate, long appendTimeMillis) {
        this(baseOffset, lastOffset, leaderEpoch, duplicate, appendTimeMillis, RecordBatch.NO_TIMESTAMP, false);
    }

    /** Returns the result of a batch that the leader gave this timestamp. A duplicate keeps that of the stored batch. */
    public AppendResult withLogAppendTime(long timestampMillis) {
        long stored = duplicate ? maxTimestamp : timestampMillis;
        return new AppendResult(
                baseOffset,
                lastOffset,
                leaderEpoch,
                duplicate,
                appendTimeMillis,
                stored,
                stored != RecordBatch.NO_TIMESTAMP);
    }
}
