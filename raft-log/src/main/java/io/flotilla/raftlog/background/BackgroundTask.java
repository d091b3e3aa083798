package io.flotilla.raftlog.background;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A recurring background task that survives any failure of a run, including an {@link Error}. The failure is logged
 * once, and then once a minute while it lasts. Without this wrapper a JDK scheduler silently stops running a task that
 * has thrown.
 *
 * <p>The caller (a scheduler, a timer or an event) decides when the next run starts.
 *
 * <p>Threading: thread-safe; runs may overlap if the executors allow it.
 */
public final class BackgroundTask implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(BackgroundTask.class);

    /** The body of the task. */
    public interface Work {
        void run() throws Exception;
    }

    private final String name;
    private final Work work;
    private final LongSupplier nanoTime;
    private final AtomicBoolean waiting = new AtomicBoolean();
    private volatile boolean failing;

    @GuardedBy("this")
    private @Nullable LogThrottle throttle;

    /** @param name completes "this has failed:" in the log */
    public BackgroundTask(String name, Work work) {
        this(name, work, System::nanoTime);
    }

    BackgroundTask(String name, Work work, LongSupplier nanoTime) {
        this.name = name;
        this.work = work;
        this.nanoTime = nanoTime;
    }

    /** Submits a run unless one is already queued. Has no effect if the executor is shut down. */
    public void queue(Executor executor) {
        if (!waiting.compareAndSet(false, true)) {
            return;
        }
        try {
            executor.execute(() -> {
                waiting.set(false);
                run();
            });
        } catch (RejectedExecutionException closed) {
            waiting.set(false);
            log.debug("skipped, since its executor is closed: {}", name);
        } catch (Throwable noThread) { // the next call tries again
            waiting.set(false);
            failed(noThread);
        }
    }

    /** Runs the task on the calling thread. Never throws. */
    @Override
    public void run() {
        try {
            work.run();
            if (failing) {
                recovered();
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (Throwable failure) {
            failed(failure);
        }
    }

    private synchronized void failed(Throwable failure) {
        failing = true;
        try {
            long now = nanoTime.getAsLong();
            LogThrottle active = throttle;
            if (active == null) {
                active = new LogThrottle(now);
                throttle = active;
            }
            active.onFailure(failure.toString(), now)
                    .ifPresent(since -> log.error(
                            "a task has been failing for {} s and will be retried: {}",
                            since.toSeconds(),
                            name,
                            failure));
        } catch (Throwable unlogged) { // out of memory, for example; the next failure is logged
            throttle = null;
        }
    }

    private synchronized void recovered() {
        failing = false;
        throttle = null;
        log.info("a task has recovered: {}", name);
    }
}
