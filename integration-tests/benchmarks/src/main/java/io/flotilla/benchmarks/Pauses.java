package io.flotilla.benchmarks;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** These pauses never end early, as a single park may: figures are divided by their length. */
public final class Pauses {
    private Pauses() {}

    public static void of(Duration time) {
        until(System.nanoTime() + time.toNanos());
    }

    /** @param dueNanos in the time of {@link System#nanoTime} */
    static void until(long dueNanos) {
        while (dueNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(dueNanos - System.nanoTime());
        }
    }
}
