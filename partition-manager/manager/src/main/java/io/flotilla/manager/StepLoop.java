package io.flotilla.manager;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.protocol.time.LeaseClock;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A control loop on its own thread. It runs a step after each wake-up, and when the delay that the previous step
 * returned has passed. Wake-ups that arrive before a step starts are coalesced.
 *
 * <p>Threading: {@link #wake} and {@link #close} may be called by any thread.
 */
public final class StepLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StepLoop.class);
    private static final int DEBOUNCE_PARTITIONS_MIN = 200;
    private static final int PARTITIONS_PER_MILLI = 2;
    private static final long DEBOUNCE_MILLIS_MAX = 1_000;
    private static final long PASS_INTERVAL_MILLIS_MAX = 5_000;

    private final Step step;
    private final long pauseAfterBugMillis;
    private final ScheduledThreadPoolExecutor thread;
    private final String name;
    private @Nullable ScheduledFuture<?> next;
    private boolean closed;

    /** One iteration of the loop. */
    public interface Step {
        /**
         * @param nowMillis from a monotonic clock
         * @param wake requests another step after this one; may be kept and called by any thread
         * @return the longest delay before the next step, in milliseconds
         */
        long take(long nowMillis, Runnable wake);
    }

    /**
     * Starts the loop with a first step.
     *
     * @param pauseAfterBugMillis the delay after a step that threw
     */
    public static StepLoop start(String threadName, long pauseAfterBugMillis, Step step) {
        StepLoop loop = new StepLoop(threadName, pauseAfterBugMillis, step);
        loop.wake();
        return loop;
    }

    private StepLoop(String threadName, long pauseAfterBugMillis, Step step) {
        this.name = threadName;
        this.step = step;
        this.pauseAfterBugMillis = pauseAfterBugMillis;
        this.thread = new ScheduledThreadPoolExecutor(1, work -> {
            Thread worker = new Thread(work, threadName);
            worker.setDaemon(true);
            return worker;
        });
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        thread.setRemoveOnCancelPolicy(true); // otherwise a canceled step would stay queued until its delay ends
    }

    /** Returns the time that steps are given. It advances while the machine is suspended. */
    public static long nowMillis() {
        return LeaseClock.system().millis();
    }

    /** Runs a step as soon as the current one, if any, has finished. Does nothing once closed. */
    public void wake() {
        schedule(0);
    }

    /**
     * Schedules one step for a new image and those that follow shortly. A step examines all partitions, and while many
     * are being created each new leader produces another image.
     */
    public void wakeFor(MetadataImage image) {
        schedule(debounceMillis(image.partitionCount()));
    }

    /** Returns how long images are debounced: as {@link #passIntervalMillis}, but for a second at most. */
    static long debounceMillis(int partitions) {
        return Math.min(DEBOUNCE_MILLIS_MAX, passIntervalMillis(partitions));
    }

    /** Returns the time between passes over all partitions: none in small clusters, and in large ones enough to keep a loop at 1 or 2 % of a core. */
    static long passIntervalMillis(int partitions) {
        return partitions < DEBOUNCE_PARTITIONS_MIN
                ? 0
                : Math.min(PASS_INTERVAL_MILLIS_MAX, partitions / PARTITIONS_PER_MILLI);
    }

    private synchronized void schedule(long delayMillis) {
        if (closed) {
            return;
        }
        ScheduledFuture<?> scheduled = next;
        if (scheduled != null) {
            if (scheduled.getDelay(TimeUnit.MILLISECONDS) <= delayMillis) {
                return; // an earlier step will do
            }
            scheduled.cancel(false);
        }
        next = thread.schedule(this::run, delayMillis, TimeUnit.MILLISECONDS);
    }

    private void run() {
        synchronized (this) {
            next = null; // a wake-up from here on needs another step
        }
        long pauseMillis = pauseAfterBugMillis;
        try {
            pauseMillis = step.take(nowMillis(), this::wake);
        } catch (RuntimeException | Error bug) { // the loop must continue
            LOG.error("a step of {} failed, next one in {} ms", name, pauseMillis, bug);
        }
        schedule(pauseMillis);
    }

    /** Waits for the running step. May be called twice, but not by a step. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        thread.shutdown(); // no interrupt: it would close the files a step is writing
        boolean interrupted = false;
        while (true) {
            try {
                if (thread.awaitTermination(1, TimeUnit.MINUTES)) {
                    break;
                }
            } catch (InterruptedException whileWaiting) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
