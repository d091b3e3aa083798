package io.flotilla.raftlog.partition.rules;

/**
 * A batch of an idempotent producer, retained to detect a duplicate.
 *
 * @param baseSequence the sequence number of its first record, 0 to 2^31 - 1
 * @param offsetCount the number of offsets, and thus sequence numbers, that it took
 * @param baseOffset the offset of its first record
 * @param leaderEpoch the epoch of the leader that appended it
 * @param appendTimeMillis that leader's cluster time, in milliseconds since the epoch
 * @param maxTimestamp the largest timestamp of its records; {@link #NO_TIMESTAMP} if they have none, or if the batch was
 *     appended before feature level 5
 */
public record BatchMetadata(
        int baseSequence, int offsetCount, long baseOffset, int leaderEpoch, long appendTimeMillis, long maxTimestamp) {
    public static final long NO_TIMESTAMP = -1;

    /** Describes a batch whose timestamp is not known. */
    public BatchMetadata(int baseSequence, int offsetCount, long baseOffset, int leaderEpoch, long appendTimeMillis) {
        this(baseSequence, offsetCount, baseOffset, leaderEpoch, appendTimeMillis, NO_TIMESTAMP);
    }

    public long lastOffset() {
        return baseOffset + offsetCount - 1;
    }

    /** Returns the same batch with another append time. */
    public BatchMetadata appendedAt(long millis) {
        return new BatchMetadata(baseSequence, offsetCount, baseOffset, leaderEpoch, millis, maxTimestamp);
    }

    /** Returns the sequence number of its last record. */
    public int lastSequence() {
        return (baseSequence + offsetCount - 1) & Integer.MAX_VALUE;
    }

    /** Returns the next sequence number, which wraps from 2^31 - 1 to 0. */
    int nextSequence() {
        return (baseSequence + offsetCount) & Integer.MAX_VALUE;
    }
}
