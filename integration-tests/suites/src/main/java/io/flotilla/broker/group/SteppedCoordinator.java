package io.flotilla.broker.group;

import io.flotilla.broker.config.coordinator.GroupSettings;
import io.flotilla.protocol.time.LeaseClock;
import io.flotilla.raftlog.clock.SteadyClock;

/** A {@link GroupCoordinator} without its timer, for a simulation that injects the time. */
public final class SteppedCoordinator {
    private final GroupCoordinator coordinator;

    public SteppedCoordinator(GroupStore store, GroupSettings settings, SteadyClock clock, LeaseClock sessionClock) {
        this.coordinator = new GroupCoordinator(store, settings, clock, sessionClock);
    }

    public GroupCoordinator coordinator() {
        return coordinator;
    }

    /** Runs the periodic check of members, topics and idle groups once. */
    public void tick() {
        coordinator.tick();
    }
}
