package io.flotilla.raftlog.partition.rules;

/**
 * A batch of an idempotent producer, retained to detect a duplicate.
 *
 * @param baseSequence the sequence number of its first record, 0 to 2^31 - 1
 * @param offsetCount the number of offsets, and thus sequence numbers, that it took
 * @param baseOffset the offset of its first record
 * @param leaderEpoch the epoch of the leader that appended it
 * @param appendTimeMillis that leader's cluster time, in milliseconds since the epoch
 */
public record BatchMetadata(
        int baseSequence, int offsetCount, long baseOffset, int leaderEpoch, long appendTimeMillis) {
    public long lastOffset() {
        return baseOffset + offsetCount - 1;
    }

    /** Returns the same batch with another append time. */
    public BatchMetadata appendedAt(long millis) {
        return new BatchMetadata(baseSequence, offsetCount, baseOffset, leaderEpoch, millis);
    }

    /** Returns the next sequence number, which wraps from 2^31 - 1 to 0. */
    int nextSequence() {
        return (baseSequence + offsetCount) & Integer.MAX_VALUE;
    }
}
