package io.flotilla.protocol.time;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A monotonic clock that includes the time during which the machine was suspended. {@link System#nanoTime} stops during
 * a suspension, so a session that it measures would still look valid hours later. Use this clock for leases, sessions
 * and heartbeats. Backoffs and timeouts of local work are better measured with {@code nanoTime}.
 *
 * <p>It errs toward too much time: a wall clock that is set forward ends a session early, and one that is set back does
 * not extend it. A suspension is missed only if the wall clock is set back by the same amount before this clock is
 * read.
 *
 * <p>Threading: thread-safe, and as cheap as reading two clocks.
 */
public final class LeaseClock {
    private static final LeaseClock SYSTEM = new LeaseClock(System::nanoTime, System::currentTimeMillis);

    private final LongSupplier nanoTime;
    private final LongSupplier wallMillis;
    private volatile SuspendedTime slept;

    /**
     * @param nanoTime nanoseconds of a monotonic clock, which may stop while the machine is suspended
     * @param wallMillis milliseconds since the epoch
     */
    public LeaseClock(LongSupplier nanoTime, LongSupplier wallMillis) {
        this.nanoTime = nanoTime;
        this.wallMillis = wallMillis;
        this.slept = SuspendedTime.begin(nanoTime.getAsLong(), TimeUnit.MILLISECONDS.toNanos(wallMillis.getAsLong()));
    }

    /** Returns the clock of this machine. */
    public static LeaseClock system() {
        return SYSTEM;
    }

    /** Nanoseconds since an arbitrary time, to be compared with another reading of this clock only. */
    public long nanos() {
        long awake = nanoTime.getAsLong();
        SuspendedTime before = slept;
        return before.agrees(awake, wallNanos()) ? awake + before.sleptNanos() : nanosAfterSleep();
    }

    /** The same in milliseconds. */
    public long millis() {
        return TimeUnit.NANOSECONDS.toMillis(nanos());
    }

    /**
     * Reads the clocks again under the lock, because this thread's readings may be older than another thread's update.
     */
    private synchronized long nanosAfterSleep() {
        long awake = nanoTime.getAsLong();
        slept = slept.after(awake, wallNanos());
        return awake + slept.sleptNanos();
    }

    private long wallNanos() {
        return TimeUnit.MILLISECONDS.toNanos(wallMillis.getAsLong());
    }
}
