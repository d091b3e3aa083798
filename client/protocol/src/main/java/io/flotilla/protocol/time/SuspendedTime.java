package io.flotilla.protocol.time;

import com.google.errorprone.annotations.CheckReturnValue;
import java.util.concurrent.TimeUnit;

/**
 * How long a machine has been suspended, computed from the monotonic clock, which stops during a suspension, and the
 * wall clock, which does not. Pure.
 *
 * <p>If the wall clock has gained on the monotonic clock, the machine was suspended or the clock was set forward. Both
 * count as a suspension: a session that ends early costs little, whereas one that is trusted too long allows two
 * owners. Setting the wall clock back does not reduce the total, and later gains are measured from the new difference.
 *
 * @param aheadNanos how far the wall clock is ahead
 * @param sleptNanos the total suspension so far, 0 or more
 */
@CheckReturnValue
record SuspendedTime(long aheadNanos, long sleptNanos) {
    /**
     * A smaller difference is noise: the clocks are read one after the other, and the wall clock has whole
     * milliseconds.
     */
    static final long NOISE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    static SuspendedTime begin(long awakeNanos, long wallNanos) {
        return new SuspendedTime(wallNanos - awakeNanos, 0);
    }

    /** Returns whether both clocks have advanced equally since the last update. */
    boolean agrees(long awakeNanos, long wallNanos) {
        return Math.abs(gained(awakeNanos, wallNanos)) < NOISE_NANOS;
    }

    SuspendedTime after(long awakeNanos, long wallNanos) {
        if (agrees(awakeNanos, wallNanos)) {
            return this; // keeps the baseline, so that small differences add up in a later reading
        }
        long gained = gained(awakeNanos, wallNanos);
        return new SuspendedTime(aheadNanos + gained, sleptNanos + Math.max(0, gained));
    }

    private long gained(long awakeNanos, long wallNanos) {
        return wallNanos - awakeNanos - aheadNanos;
    }
}
