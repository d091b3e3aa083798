package org.apache.ratis.server.impl;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Whether a periodic timer is stopped because nothing can happen before some event. No event is missed if the caller makes
 * the condition false before it calls {@link #end}.
 *
 * <p>Threading: thread-safe.
 */
final class Hibernation {
    private final AtomicBoolean hibernating = new AtomicBoolean();

    /** Returns true if the timer must not be restarted, because the condition holds or another thread restarts it. */
    boolean beginIf(BooleanSupplier condition) {
        hibernating.set(true);
        return condition.getAsBoolean() || !end();
    }

    /** Returns true if the caller must restart the timer. */
    boolean end() {
        return hibernating.get() && hibernating.compareAndSet(true, false);
    }
}
