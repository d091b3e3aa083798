package io.flotilla.suite.controlplane;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.workload.ClientThreads.Step;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Hands out one permit per call, so that calls are spread over the restarts regardless of how fast either is.
 *
 * <p>Threading: one thread releases permits and waits; any thread may take them.
 */
final class CallPermits {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long WAIT_MILLIS = 100;

    private final int total;
    private final Semaphore free = new Semaphore(0, true);
    private final AtomicInteger ended = new AtomicInteger();
    private final AtomicLong longestNanos = new AtomicLong();
    private int given;

    CallPermits(int total) {
        this.total = total;
    }

    /** Makes the call if a permit becomes available soon. */
    void runWithPermit(Step call) throws InterruptedException {
        if (free.tryAcquire(WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
            long startNanos = System.nanoTime();
            call.run();
            longestNanos.accumulateAndGet(System.nanoTime() - startNanos, Math::max);
            ended.incrementAndGet();
        }
    }

    /** Releases more permits, up to the total, and returns when half of them have been taken. */
    void releaseAndAwaitHalf(int more) {
        int added = Math.min(more, total - given);
        given += added;
        free.release(added);
        FaultContext.await(
                TIMEOUT, "half of " + more + " calls to begin", () -> free.availablePermits() <= more / 2, this::state);
    }

    /** Releases all remaining permits and waits until their calls have completed. */
    void finish() {
        free.release(total - given);
        given = total;
        FaultContext.await(TIMEOUT, total + " calls to end", () -> ended() == total, this::state);
    }

    private String state() {
        return ended() + " of " + given + " have ended";
    }

    int ended() {
        return ended.get();
    }

    Duration longest() {
        return Duration.ofNanos(longestNanos.get());
    }
}
