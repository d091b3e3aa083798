package io.flotilla.broker.produce;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A broker-wide limit on bytes in flight, which is the basis of backpressure.
 *
 * <p>A batch that has arrived uses memory regardless, so {@link #take} never fails. Callers check {@link #isExhausted} and refuse
 * the request, or stop reading until {@link #whenAvailable} calls back.
 *
 * <p>Threading: every method may be called by any thread; callbacks run on the thread that releases and must be quick.
 */
public final class ByteBudget {
    /** A sender's share is the free bytes divided by this. */
    private static final int SHARE_DIVISOR = 16;

    private final long bytesMax;

    @GuardedBy("this")
    private long bytesTaken;

    @GuardedBy("this")
    private long waits;

    /** At most one entry for each stream that waits. */
    @GuardedBy("this")
    private final Set<Runnable> waiting = new LinkedHashSet<>();

    public ByteBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    public synchronized void take(int bytes) {
        bytesTaken += bytes;
    }

    /** Takes the bytes unless that would exceed the budget. */
    public synchronized boolean tryTake(int bytes) {
        if (bytesTaken + bytes > bytesMax) {
            return false;
        }
        bytesTaken += bytes;
        return true;
    }

    public void release(int bytes) {
        List<Runnable> woken;
        synchronized (this) {
            bytesTaken -= bytes;
            if (waiting.isEmpty() || bytesTaken >= bytesMax) {
                return;
            }
            woken = List.copyOf(waiting);
            waiting.clear();
        }
        woken.forEach(Runnable::run);
    }

    public synchronized boolean isExhausted() {
        return bytesTaken >= bytesMax;
    }

    /**
     * Returns whether a sender that holds this many bytes may take more. The share shrinks as the budget fills, so busy senders
     * get equal shares and leave some bytes for a new one (Choudhury and Hahne's dynamic queue length thresholds). A sender that
     * holds nothing is always within its share, so one that must wait is woken by its own release.
     */
    public synchronized boolean isWithinShare(long bytesHeld) {
        return bytesHeld == 0 || bytesHeld < (bytesMax - bytesTaken) / SHARE_DIVISOR;
    }

    /**
     * Calls back once when bytes are available again.
     *
     * @return false if they are now, and no call will come
     */
    public synchronized boolean whenAvailable(Runnable callback) {
        if (bytesTaken < bytesMax) {
            return false;
        }
        if (waiting.add(callback)) {
            waits++;
        }
        return true;
    }

    /** Forgets a callback that is no longer wanted. */
    public synchronized void forget(Runnable callback) {
        waiting.remove(callback);
    }

    /** Returns how many times a caller has had to wait. */
    public synchronized long waits() {
        return waits;
    }

    public long bytesMax() {
        return bytesMax;
    }

    public synchronized long bytesTaken() {
        return bytesTaken;
    }
}
