package io.flotilla.chaos.plan;

import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Target;
import java.util.List;

/**
 * The faults that the product guarantees to survive, as a constraint on plans. Every partition has three replicas, or
 * one per broker in a smaller cluster. No acknowledged record is lost as long as a majority of them keeps what it
 * reported as durable. Any number of replicas may be stopped, partitioned or lose power, which costs only availability.
 * Only a minority may be corrupted, wiped or have its syncs ignored. That limit applies to a whole episode, because
 * damage is repaired only afterwards.
 */
public final class FaultModel {
    private static final int COPIES = 3;

    private FaultModel() {}

    /** How many brokers of a cluster may lose what they had stored. */
    public static int destructibleBrokers(int brokers) {
        return (Math.min(brokers, COPIES) - 1) / 2;
    }

    /** Whether the faults of an episode, all together, leave a cluster of so many brokers able to recover. */
    public static boolean allows(List<PlannedFault> faults, int brokers) {
        int destroyed = faults.stream()
                .map(PlannedFault::spec)
                .filter(spec -> destroys(spec.id()))
                .mapToInt(spec -> targetCount(spec, brokers))
                .sum();
        return destroyed <= destructibleBrokers(brokers) && !mixes(faults);
    }

    /** Returns whether a fault permanently destroys data on its brokers. */
    public static boolean destroys(FaultId id) {
        return switch (id) {
            case BIT_ROT, WIPE, LYING_DISK, TORN_WRITE, RESTORE_ONE -> true;
            default -> false;
        };
    }

    /**
     * A replica that is being moved or repaired does not count, so a move must not coincide with a destructive fault.
     */
    private static boolean mixes(List<PlannedFault> faults) {
        boolean destroys =
                faults.stream().anyMatch(fault -> destroys(fault.spec().id()));
        boolean moves = faults.stream().anyMatch(fault -> fault.spec().id() == FaultId.MEMBERSHIP);
        return destroys && moves;
    }

    private static int targetCount(FaultSpec spec, int brokers) {
        return spec.target().role() == Target.Role.ALL ? brokers : spec.target().count();
    }
}
