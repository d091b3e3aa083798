package io.flotilla.manager.controller;

import io.flotilla.manager.ClusterMetadata;
import io.flotilla.manager.StepLoop;
import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.partition.Partition.Listening;
import java.util.function.BooleanSupplier;

/**
 * Purges deleted topics whose grace period has ended, while this broker leads the metadata.
 *
 * <p>Threading: one thread of its own.
 */
public final class TopicPurger implements AutoCloseable {
    private final StepLoop loop;
    private final Listening listening;

    private TopicPurger(StepLoop loop, Listening listening) {
        this.loop = loop;
        this.listening = listening;
    }

    /**
     * Starts the purger.
     *
     * @param leadsMetadata whether this broker leads the metadata group; called at every check
     * @param clock the cluster time, by which grace periods end
     */
    public static TopicPurger start(
            ClusterMetadata metadata, BooleanSupplier leadsMetadata, TopicPurgerSettings settings, SteadyClock clock) {
        TopicPurgerSteps purging = new TopicPurgerSteps(metadata, leadsMetadata, settings, clock);
        StepLoop loop = StepLoop.start("topic-purger", settings.interval().toMillis(), purging::step);
        Listening listening = metadata.listen(image -> loop.wake());
        loop.wake(); // for an image that arrived between the first step and the listener's registration
        return new TopicPurger(loop, listening);
    }

    /** May be called twice. */
    @Override
    public void close() {
        listening.close();
        loop.close();
    }
}
