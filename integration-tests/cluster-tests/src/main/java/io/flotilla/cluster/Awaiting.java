package io.flotilla.cluster;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls for a condition that depends on other processes, and describes the actual state on timeout. */
public final class Awaiting {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private Awaiting() {}

    /**
     * Polls until the condition holds. An exception from the condition ends the wait.
     *
     * @param expectation completes the sentence "waited 5 s for …"
     * @param state describes the actual state; called only on timeout
     * @throws IllegalStateException if the condition does not hold in time
     */
    public static void until(Duration timeout, String expectation, BooleanSupplier condition, Supplier<String> state) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (Thread.interrupted()) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while waiting for " + expectation);
            }
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new IllegalStateException(
                        "waited " + timeout.toSeconds() + " s for " + expectation + "; instead: " + state.get());
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }
}
