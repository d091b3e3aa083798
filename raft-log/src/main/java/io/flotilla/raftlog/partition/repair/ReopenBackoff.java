package io.flotilla.raftlog.partition.repair;

import java.time.Duration;

/**
 * The backoff for reopening a replica that stopped without damage. The first attempt is immediate, the delay then
 * doubles, and the number of attempts is limited. The caller supplies the time.
 *
 * @param tries attempts since the last hour without one
 * @param triedAtNanos the time of the last attempt; meaningless before the first
 */
record ReopenBackoff(int tries, long triedAtNanos) {
    static final ReopenBackoff NONE = new ReopenBackoff(0, 0);
    static final int TRIES_MAX = 10;

    private static final long FIRST_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long RESET_AFTER_NANOS = Duration.ofHours(1).toNanos();

    /** Returns whether a stopped replica should be reopened now. */
    boolean isDue(long nowNanos) {
        return hasExpired(nowNanos) || (!isExhausted() && nowNanos - triedAtNanos >= FIRST_PAUSE_NANOS << (tries - 1));
    }

    private boolean hasExpired(long nowNanos) {
        return tries == 0 || nowNanos - triedAtNanos >= RESET_AFTER_NANOS;
    }

    ReopenBackoff triedAt(long nowNanos) {
        return new ReopenBackoff(hasExpired(nowNanos) ? 1 : tries + 1, nowNanos);
    }

    /** Returns whether all attempts are used up, so that an operator must intervene. */
    boolean isExhausted() {
        return tries >= TRIES_MAX;
    }
}
