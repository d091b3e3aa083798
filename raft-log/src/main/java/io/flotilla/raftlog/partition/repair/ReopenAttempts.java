package io.flotilla.raftlog.partition.repair;

import io.flotilla.protocol.time.Backoff;
import java.time.Duration;

/**
 * The attempts to reopen a replica that stopped without damage. The first attempt is immediate, the delay then
 * doubles, and the number of attempts is limited. The caller supplies the time.
 *
 * @param tries attempts since the last hour without one
 * @param triedAtNanos the time of the last attempt; meaningless before the first
 */
record ReopenAttempts(int tries, long triedAtNanos) {
    static final ReopenAttempts NONE = new ReopenAttempts(0, 0);
    static final int TRIES_MAX = 10;

    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofHours(1));
    private static final long RESET_AFTER_NANOS = Duration.ofHours(1).toNanos();

    /** Returns whether a stopped replica should be reopened now. */
    boolean isDue(long nowNanos) {
        return hasExpired(nowNanos) || (!isExhausted() && nowNanos - triedAtNanos >= BACKOFF.pauseNanos(tries));
    }

    private boolean hasExpired(long nowNanos) {
        return tries == 0 || nowNanos - triedAtNanos >= RESET_AFTER_NANOS;
    }

    ReopenAttempts triedAt(long nowNanos) {
        return new ReopenAttempts(hasExpired(nowNanos) ? 1 : tries + 1, nowNanos);
    }

    /** Returns whether all attempts are used up, so that an operator must intervene. */
    boolean isExhausted() {
        return tries >= TRIES_MAX;
    }
}
