package io.flotilla.raftlog.partition;

/**
 * The location of an acknowledged batch.
 *
 * @param baseOffset the offset of its first record
 * @param lastOffset the offset of its last record
 * @param leaderEpoch the epoch of the leader that appended it
 * @param duplicate whether the batch had been appended before; the offsets are then the original ones
 * @param appendTimeMillis the leader's wall-clock time at the proposal, in milliseconds since the epoch
 */
public record AppendResult(
        long baseOffset, long lastOffset, int leaderEpoch, boolean duplicate, long appendTimeMillis) {}
