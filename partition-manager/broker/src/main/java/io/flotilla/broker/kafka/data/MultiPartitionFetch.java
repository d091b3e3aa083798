package io.flotilla.broker.kafka.data;

import io.flotilla.broker.concurrent.WakeableTask;
import io.flotilla.broker.produce.ByteBudget;
import io.flotilla.raftlog.partition.Partition.Listening;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * One delayed Fetch request. It completes when its minimum of bytes is available, a partition fails or redirects the consumer,
 * or its wait expires. Only the first batch that it finds may exceed the limits of the request and of its partition (KIP-74). It
 * reads only while the broker's fetch budget has memory left.
 *
 * <p>Threading: attempts run serially on request threads.
 */
final class MultiPartitionFetch {
    private final FetchedPartitions partitions;
    private final int bytesMin;
    private final int bytesMax;
    private final ByteBudget budget;
    private final WakeableTask attempt;
    private final Runnable wake;
    private final CompletableFuture<Void> response = new CompletableFuture<>();
    private volatile boolean expired;
    private int bytes;

    /** @param budget that the partitions take bytes from */
    MultiPartitionFetch(FetchedPartitions partitions, int bytesMin, int bytesMax, ByteBudget budget, Executor readers) {
        this.partitions = partitions;
        this.bytesMax = Math.max(1, bytesMax); // the first batch is always returned
        this.bytesMin = Math.min(bytesMin, this.bytesMax);
        this.budget = budget;
        this.attempt = new WakeableTask(readers, this::attempt);
        this.wake = attempt::wake;
    }

    /**
     * Makes the first attempt on the calling thread. The caller closes the partitions after completion. Cancelling the future
     * ends the wait and closes them.
     */
    CompletableFuture<Void> start(ScheduledExecutorService timer, long waitMillis) {
        expired = waitMillis <= 0;
        attempt();
        if (response.isDone()) {
            return response;
        }
        ScheduledFuture<?> expiry = timer.schedule(
                () -> {
                    expired = true;
                    wake.run();
                },
                waitMillis,
                TimeUnit.MILLISECONDS);
        Listening changes = partitions.listen(wake);
        var _ = response.whenComplete((done, failure) -> {
            expiry.cancel(false);
            changes.close();
            budget.forget(wake);
            if (failure != null) {
                wake.run(); // so that a cancelled fetch releases its records
            }
        });
        if (partitions.hasChanged()) { // since the attempt, and before the listener was added
            wake.run();
        }
        return response;
    }

    /** Returns the bytes of all partitions, once the fetch has completed. */
    int bytesFound() {
        return bytes;
    }

    private void attempt() {
        if (response.isDone()) {
            giveBackIfCancelled();
            return;
        }
        boolean last = expired;
        // A fetch that already holds records does not wait for memory: sending them frees it.
        if (bytes == 0 && !last && budget.isExhausted() && budget.whenAvailable(wake)) {
            return;
        }
        try {
            partitions.addChanged();
            for (PartitionFetch partition : partitions.all()) {
                bytes += partition.findMore(budget.isExhausted() ? 0 : bytesMax - bytes, bytes == 0);
            }
            if (last
                    || bytes >= bytesMin
                    || (bytes > 0 && (budget.isExhausted() || bytesAvailable() >= bytesMin))
                    || partitions.all().stream().anyMatch(PartitionFetch::endsWait)) {
                response.complete(null);
                giveBackIfCancelled();
            }
        } catch (RuntimeException | Error bug) { // the client must not wait forever
            partitions.close();
            response.completeExceptionally(bug);
        }
    }

    private long bytesAvailable() {
        return partitions.all().stream()
                .mapToLong(PartitionFetch::bytesAvailable)
                .sum();
    }

    private void giveBackIfCancelled() {
        if (response.isCancelled()) {
            partitions.close();
        }
    }
}
