package io.flotilla.manager.controller;

import io.flotilla.manager.ClusterMetadata;
import io.flotilla.raftlog.clock.SteadyClock;
import java.util.concurrent.atomic.AtomicBoolean;

/** A {@link TopicPurger} without its thread, for a simulation whose metadata applies each command before it returns. */
public final class SteppedPurger {
    private final TopicPurgerSteps purging;

    public SteppedPurger(ClusterMetadata metadata, SteadyClock clock) {
        this.purging = new TopicPurgerSteps(metadata, () -> true, TopicPurgerSettings.DEFAULT, clock);
    }

    /**
     * Purges every deleted topic whose grace period is over.
     *
     * @param nowMillis of a monotonic clock
     */
    public void purge(long nowMillis) {
        AtomicBoolean completed = new AtomicBoolean(true);
        while (completed.getAndSet(false)) { // each command purges a topic or starts a backoff
            purging.step(nowMillis, () -> completed.set(true));
        }
    }
}
