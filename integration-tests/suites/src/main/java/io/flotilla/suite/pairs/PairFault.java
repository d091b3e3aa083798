package io.flotilla.suite.pairs;

import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Target;
import io.flotilla.chaos.fault.Target.Role;
import io.flotilla.chaos.plan.PlannedFault;
import java.util.Locale;
import java.util.TreeMap;

/** The fault of a trial, and whether it hits all brokers or one. */
enum PairFault {
    POWER_ALL(FaultId.POWER_LOSS, Role.ALL),
    POWER_ONE(FaultId.POWER_LOSS, Role.ANY),
    KILL_ALL(FaultId.KILL, Role.ALL),
    KILL_ONE(FaultId.KILL, Role.ANY),
    FULL_ALL(FaultId.FULL_DISK, Role.ALL),
    FULL_ONE(FaultId.FULL_DISK, Role.ANY);

    private final FaultId id;
    private final Role victims;

    PairFault(FaultId id, Role victims) {
        this.id = id;
        this.victims = victims;
    }

    FaultId id() {
        return id;
    }

    PlannedFault planned(long seed) {
        return new PlannedFault(new FaultSpec(id, Target.of(victims), new TreeMap<>()), seed, 0, 0);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
