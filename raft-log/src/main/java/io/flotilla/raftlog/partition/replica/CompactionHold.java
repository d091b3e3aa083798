package io.flotilla.raftlog.partition.replica;

import java.time.Duration;

/**
 * Postpones a replica's compactions while it is being copied, once a compaction has come between two offers to other
 * brokers. Otherwise a partition that is compacted more often than it can be copied would never be copied. The caller
 * supplies the time.
 *
 * <p>Threading: thread-safe.
 */
final class CompactionHold {
    /** Longer than the slowest fetch takes between two reads. */
    static final Duration LEASE = Duration.ofSeconds(30);

    private long offeredCompaction = -1;
    private long usedNanos;
    private boolean holding;

    /** Reports that a manifest with the files of a compaction is offered. */
    synchronized void offered(long compaction, long nowNanos) {
        holding = isLeased(nowNanos) && (holding || compaction != offeredCompaction);
        offeredCompaction = compaction;
        usedNanos = nowNanos;
    }

    /** Reports that another broker has read from the offered files. */
    synchronized void read(long nowNanos) {
        holding = isHeld(nowNanos);
        usedNanos = nowNanos;
    }

    synchronized boolean isHeld(long nowNanos) {
        return holding && isLeased(nowNanos);
    }

    private boolean isLeased(long nowNanos) {
        return offeredCompaction >= 0 && nowNanos - usedNanos < LEASE.toNanos();
    }
}
