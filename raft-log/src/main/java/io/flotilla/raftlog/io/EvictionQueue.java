package io.flotilla.raftlog.io;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps at most {@code openMax} file descriptors open, or more while more are in use, by second-chance eviction.
 *
 * <p>Threading: thread-safe. The thread that adds a descriptor closes others, outside the lock, because that may sync.
 */
public final class EvictionQueue {
    /** An open file descriptor. */
    public interface Descriptor {
        /** Returns whether it is closed now, or about to be. An idle one may refuse once. */
        boolean closeIfIdle();
    }

    private final int openMax;

    /** The least recently opened or checked comes first. */
    @GuardedBy("this")
    private final SequencedSet<Descriptor> open = new LinkedHashSet<>();

    /** @param openMax 1 or more */
    public EvictionQueue(int openMax) {
        this.openMax = openMax;
    }

    /** Registers a descriptor, and evicts others if there are too many. */
    public void add(Descriptor opened) {
        for (int checks = 2 * append(opened); checks > 0; checks--) {
            Descriptor oldest = takeExcess();
            if (oldest == null) {
                return;
            }
            if (!oldest.closeIfIdle()) {
                append(oldest);
            }
        }
    }

    /** Returns the new size. */
    private synchronized int append(Descriptor descriptor) {
        open.add(descriptor);
        return open.size();
    }

    private synchronized @Nullable Descriptor takeExcess() {
        return open.size() > openMax ? open.removeFirst() : null;
    }

    /** Removes a descriptor without closing it. */
    public synchronized void remove(Descriptor descriptor) {
        open.remove(descriptor);
    }
}
