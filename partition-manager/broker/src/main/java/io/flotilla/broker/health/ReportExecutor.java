package io.flotilla.broker.health;

import io.flotilla.raftlog.background.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Builds the reports that need the disk or the replicas' locks, so that their callers can still respond when those hang. A caller
 * gives up only while an alarm explains the delay, so a broker that is merely overloaded reports everything.
 *
 * <p>Threading: thread-safe.
 */
public final class ReportExecutor implements AutoCloseable {
    static final int THREADS_MAX = 16;
    private static final long IDLE_SECONDS = 10;

    private final BrokerHealth health;
    private final Duration timeout;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            0,
            THREADS_MAX,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            DaemonThreads.named("health-reports"));

    /** @param timeout how long a caller waits during a critical alarm */
    public ReportExecutor(BrokerHealth health, Duration timeout) {
        this.health = health;
        this.timeout = timeout;
    }

    /** Returns the report, or else what {@code fallback} returns. An abandoned report runs on: an interrupt would close files. */
    public <T> T get(Supplier<T> report, Supplier<T> fallback) {
        CompletableFuture<T> result;
        try {
            result = CompletableFuture.supplyAsync(report, threads);
        } catch (RejectedExecutionException busy) {
            return hasCriticalAlarm() ? fallback.get() : report.get();
        }
        while (true) {
            try {
                return result.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException late) {
                if (hasCriticalAlarm()) {
                    return fallback.get();
                }
            } catch (ExecutionException failed) {
                throw new CompletionException(failed.getCause());
            } catch (InterruptedException closing) {
                Thread.currentThread().interrupt();
                return fallback.get();
            }
        }
    }

    private boolean hasCriticalAlarm() {
        return health.alarms().stream().anyMatch(alarm -> alarm.kind().isCritical());
    }

    @Override
    public void close() {
        threads.shutdown();
    }
}
