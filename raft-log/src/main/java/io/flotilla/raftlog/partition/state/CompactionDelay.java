package io.flotilla.raftlog.partition.state;

import java.time.Duration;

/**
 * Limits how long catch-ups postpone a pending compaction, so that a peer that never finishes its copy cannot keep a
 * partition from being compacted. The caller supplies the time.
 *
 * <p>Threading: thread-safe.
 */
final class CompactionDelay {
    /** At 64 MiB/s, a catch-up copies more than 200 GiB in this time. */
    static final Duration LONGEST = Duration.ofHours(1);

    private boolean delaying;
    private long sinceNanos;

    /**
     * Returns whether a pending compaction must wait. If it need not, the caller starts it, and the next one may be
     * postponed for as long again.
     *
     * @param held whether a catch-up needs the files to stay as they are
     */
    synchronized boolean mustWait(boolean held, long nowNanos) {
        if (!delaying) {
            sinceNanos = nowNanos;
        }
        delaying = held && nowNanos - sinceNanos < LONGEST.toNanos();
        return delaying;
    }
}
