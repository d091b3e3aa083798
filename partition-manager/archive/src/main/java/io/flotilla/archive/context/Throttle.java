package io.flotilla.archive.context;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.catchup.plan.Throttler;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the rate of a broker's transfers in one direction. Threading: thread-safe. */
public final class Throttle {
    private final AtomicLong bytes = new AtomicLong();

    @GuardedBy("this")
    private final Throttler throttler;

    public Throttle(long bytesPerSecond) {
        throttler = new Throttler(bytesPerSecond, System.nanoTime());
    }

    public void await(int count) throws InterruptedIOException {
        long nanos;
        synchronized (this) {
            nanos = throttler.reserve(count, System.nanoTime());
        }
        Waits.sleep(Duration.ofNanos(nanos));
        bytes.addAndGet(count);
    }

    /** Returns how many bytes have passed. */
    public long bytes() {
        return bytes.get();
    }
}
