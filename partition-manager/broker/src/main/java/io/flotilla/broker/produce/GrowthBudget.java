package io.flotilla.broker.produce;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.background.DeferredTask;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits the bytes by which batches in flight have grown in their topic's codec. {@link ByteBudget} counts only what was
 * received, and the batches of a single request can grow a thousandfold, so here the caller's thread waits.
 *
 * <p>Threading: safe for all threads. Appends must complete on other threads than those that wait.
 */
final class GrowthBudget {
    private final int bytesMax;
    private final Duration waitMax;
    private final Semaphore free;

    /** @param bytesMax at least the size of the largest batch */
    GrowthBudget(int bytesMax, Duration waitMax) {
        this.bytesMax = bytesMax;
        this.waitMax = waitMax;
        this.free = new Semaphore(bytesMax, true);
    }

    /**
     * Starts an append once its growth fits, and holds these bytes until it completes.
     *
     * @param bytes 0 or less for a batch that has not grown
     * @param append reports every failure through its future
     * @throws Refused OVERLOADED if the bytes do not become available in time
     */
    <T> CompletableFuture<T> holding(int bytes, Supplier<CompletableFuture<T>> append) {
        if (bytes <= 0) {
            return append.get();
        }
        DeferredTask.runRequested(); // the caller's earlier batches may hold the bytes
        if (!acquire(bytes)) {
            throw new Refused(
                    ErrorCode.OVERLOADED,
                    "the batch grows by " + bytes + " bytes with the topic's compression.type, and the broker has "
                            + bytesMax
                            + " bytes for that, which other batches hold; send it again, or use the topic's codec");
        }
        return append.get().whenComplete((result, failure) -> free.release(bytes));
    }

    private boolean acquire(int bytes) {
        try {
            return free.tryAcquire(bytes, waitMax.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
