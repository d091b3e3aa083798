package io.flotilla.suite.availability;

import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.inject.Failpoints;
import io.flotilla.chaos.plan.HeldPlan;
import io.flotilla.chaos.plan.Plan;
import io.flotilla.chaos.plan.PlannedFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The faults of a seed that one cluster gets. A kind that both backends inject in the same way runs on only one cluster.
 *
 * @param netns whether the backend is {@code netns} or {@code local}
 */
record ClusterPlan(long seed, boolean netns, List<PlannedFault> faults) {
    /** The kinds that each backend injects in its own way. */
    private static final Set<FaultId> ON_BOTH = EnumSet.of(
            FaultId.PARTITION,
            FaultId.PARTITION_ONE_WAY,
            FaultId.PARTIAL_PARTITION,
            FaultId.RESET,
            FaultId.SLOW_LINK,
            FaultId.NARROW_LINK,
            FaultId.SWIZZLE,
            FaultId.FULL_DISK);

    private static final Set<FaultId> ONLY_ON_NETNS =
            EnumSet.of(FaultId.LOSSY_LINK, FaultId.POWER_LOSS, FaultId.READ_ONLY_DISK);

    /** Each seed holds one kind of each list for the long time. */
    private static final List<List<FaultId>> HELD_LONG = List.of(
            List.of(
                    FaultId.FROZEN_DISK,
                    FaultId.PARTITION,
                    FaultId.FULL_DISK,
                    FaultId.PARTITION_ONE_WAY,
                    FaultId.READ_ONLY_DISK),
            List.of(
                    FaultId.STUCK_THREAD,
                    FaultId.PAUSE,
                    FaultId.FULL_HEAP,
                    FaultId.SLOW_DISK,
                    FaultId.DEAD_LISTENER,
                    FaultId.KILL,
                    FaultId.IO_ERROR));

    /** The estimated time for arming a fault and recovering from it. */
    private static final long OVERHEAD_MILLIS = 15_000;

    /** Spreads a seed's faults over up to three clusters. Only one has the Java agent, which slows its brokers down. */
    static List<ClusterPlan> of(long seed, Set<FaultId> kinds, Duration hold, Duration longHold) {
        var local = new ClusterPlan(seed, false, new ArrayList<>());
        var netns = new ClusterPlan(seed, true, new ArrayList<>());
        var withAgent = new ClusterPlan(seed, seed % 2 == 0, new ArrayList<>());
        List<PlannedFault> anywhere = new ArrayList<>();
        for (FaultId kind : FaultId.values()) {
            List<PlannedFault> faults = new ArrayList<>(HeldPlan.faults(seed, kind, hold));
            if (HELD_LONG.stream().anyMatch(list -> list.get(Math.floorMod(seed, list.size())) == kind)) {
                faults.set(0, HeldPlan.faults(seed, kind, longHold).get(0));
            }
            if (ON_BOTH.contains(kind)) {
                local.faults.addAll(faults);
                netns.faults.add(HeldPlan.faults(~seed, kind, hold).get(0)); // with other parameters
            } else if (kind == FaultId.DAMAGED_LINK) {
                local.faults.addAll(faults);
            } else if (Failpoints.provides(kind)) {
                withAgent.faults.addAll(faults);
            } else if (ONLY_ON_NETNS.contains(kind) || kind.isOptIn()) {
                netns.faults.addAll(faults);
            } else {
                anywhere.addAll(faults);
            }
        }
        List<ClusterPlan> clusters = List.of(netns, local, withAgent);
        anywhere.sort(Comparator.comparingLong(PlannedFault::seed));
        anywhere.forEach(fault -> Collections.min(clusters, Comparator.comparingLong(ClusterPlan::estimatedMillis))
                .faults
                .add(fault));
        // Last, so that a kind that is repeated alone keeps its backend.
        clusters.forEach(cluster ->
                cluster.faults.removeIf(fault -> !kinds.contains(fault.spec().id())));
        return clusters.stream().filter(cluster -> !cluster.faults.isEmpty()).toList();
    }

    private long estimatedMillis() {
        return faults.stream()
                .mapToLong(fault -> fault.lengthMillis() + OVERHEAD_MILLIS)
                .sum();
    }

    Set<FaultId> kinds() {
        return faults.stream().map(fault -> fault.spec().id()).collect(Collectors.toSet());
    }

    Plan plan() {
        return HeldPlan.of(seed, 3, faults);
    }

    String backend() {
        return netns ? "netns" : "local";
    }
}
