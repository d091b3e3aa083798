package io.flotilla.client.intercept;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the interceptors' observing hooks, and isolates their exceptions from the client and from each other. The first
 * exception is logged immediately. Later ones are counted and logged at intervals, because every record may cause one.
 *
 * <p>Threading: thread-safe.
 */
final class Observers<T> {
    /** The minimum time between two warnings. */
    static final long WARNING_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final Logger LOG = LoggerFactory.getLogger(Observers.class);

    private final List<T> all;
    private final LongSupplier nanoTime;

    @GuardedBy("this")
    private long quietUntilNanos;

    @GuardedBy("this")
    private boolean warned;

    @GuardedBy("this")
    private long failuresSinceWarning;

    Observers(List<T> all, LongSupplier nanoTime) {
        this.all = all;
        this.nanoTime = nanoTime;
    }

    void notifyEach(Consumer<T> hook) {
        for (T one : all) {
            try {
                hook.accept(one);
            } catch (RuntimeException failure) { // application code may throw anything
                failed(one, failure);
            }
        }
    }

    private void failed(T one, RuntimeException failure) {
        long failures = countFailure();
        if (failures > 0) {
            LOG.warn(
                    "an interceptor failed; the client continues without it interceptor={} failures={}",
                    one.getClass().getName(),
                    failures,
                    failure);
        }
    }

    /** Counts a failure, and returns the number of failures to log now; 0 for none. */
    synchronized long countFailure() {
        failuresSinceWarning++;
        long now = nanoTime.getAsLong();
        if (warned && now - quietUntilNanos < 0) {
            return 0;
        }
        warned = true;
        quietUntilNanos = now + WARNING_INTERVAL_NANOS;
        long failures = failuresSinceWarning;
        failuresSinceWarning = 0;
        return failures;
    }
}
