package io.flotilla.client.consumer;

import java.util.ConcurrentModificationException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Detects concurrent use of an object that is not thread-safe, and fails the second thread instead of blocking it. */
public final class ExclusiveAccess {
    private final String what;
    private final AtomicReference<@Nullable Thread> owner = new AtomicReference<>();

    /** @param what the object's name for the message, such as {@code the consumer} */
    public ExclusiveAccess(String what) {
        this.what = what;
    }

    /**
     * Runs the action with exclusive access. It is reentrant.
     *
     * @throws ConcurrentModificationException if another thread is using the object
     */
    public <T extends @Nullable Object> T run(Supplier<T> action) {
        Thread current = Thread.currentThread();
        Thread before = owner.get();
        boolean nested = before == current;
        if (!nested && !owner.compareAndSet(null, current)) {
            throw new ConcurrentModificationException(what + " is not thread-safe: thread "
                    + (before == null ? "another" : before.getName()) + " is inside, " + current.getName()
                    + " tried to enter");
        }
        try {
            return action.get();
        } finally {
            if (!nested) {
                owner.set(null);
            }
        }
    }
}
