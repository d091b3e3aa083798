package io.flotilla.chaos.plan;

import io.flotilla.chaos.fault.BrokerPool;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Target;
import io.flotilla.chaos.fault.Target.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Generates plans that inject each kind of fault in turn and hold it, for the checks C24 to C26. A fault breaks one
 * broker, except for those that are meant to stop the clients. A seed chooses the same faults of a kind whichever other
 * kinds the plan has, so one kind can be repeated alone.
 */
public final class HeldPlan {
    public static final String NAME = "held";

    /** The topic to which the probes append. */
    public static final String TOPIC = "probed";

    /** Turns on the detection of stalled disks and the watchdog, and frees the topics that the probes delete. */
    public static final Map<String, String> BROKER_SETTINGS =
            Map.of("disk.stall.timeout.ms", "5000", "watchdog.timeout.ms", "15000", "topic.delete.grace.ms", "0");

    /** How long a cluster has to become healthy after a fault. */
    public static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(2);

    /** So many consecutive seeds block a thread of every pool. */
    private static final int SEEDS_FOR_ALL_POOLS = 10;

    private static final List<String> LISTENERS = List.of("GRPC", "KAFKA", "INTERNAL", "HTTP");

    /** Each seed also injects one of these into two brokers, which stops clients while the processes run. */
    private static final List<FaultId> OF_TWO_BROKERS =
            List.of(FaultId.FROZEN_DISK, FaultId.FULL_DISK, FaultId.DEAD_LISTENER);

    private HeldPlan() {}

    public static boolean isHeld(Plan plan) {
        return plan.name().equals(NAME);
    }

    /** Returns a plan with these faults in an order that the seed chooses. */
    public static Plan of(long seed, int brokers, List<PlannedFault> faults) {
        List<Episode> episodes = new ArrayList<>();
        long startMillis = 0;
        for (PlannedFault fault : faults.stream()
                .sorted(Comparator.comparingLong(PlannedFault::seed))
                .toList()) {
            episodes.add(new Episode(episodes.size() + 1, startMillis, fault.seed(), List.of(fault), 0));
            startMillis += fault.lengthMillis();
        }
        return new Plan(seed, NAME, brokers, 0, episodes, 0);
    }

    /** Returns a seed's faults of one kind. */
    public static List<PlannedFault> faults(long seed, FaultId kind, Duration hold) {
        var random = new SplittableRandom(
                new SplittableRandom(seed).nextLong() + kind.name().hashCode());
        List<FaultSpec> specs = new ArrayList<>(specs(seed, kind, random));
        if (kind == select(OF_TWO_BROKERS, seed)) {
            specs.add(new FaultSpec(kind, new Target(Role.ANY, 2), specs.get(0).parameters()));
        }
        return specs.stream()
                .map(spec -> new PlannedFault(
                        spec, random.nextLong(), 0, length(kind, hold).toMillis()))
                .toList();
    }

    private static List<FaultSpec> specs(long seed, FaultId kind, SplittableRandom random) {
        Role role = select(List.of(Role.CONTROLLER, Role.LEADER, Role.CONTROLLER, Role.ANY), random.nextLong());
        var drawn = new FaultSpec(kind, Target.of(role), FaultGenerator.parameters(kind, 3, random));
        return switch (kind) {
            case PARTITION ->
                List.of(with(with(drawn, "shape", "isolate"), "clients", random.nextBoolean() ? "all" : "group"));
            // The load is light, so the usual values of these two would have no effect.
            case DAMAGED_LINK -> List.of(with(drawn, "every.kib", "16"));
            case IO_ERROR -> List.of(with(drawn, "files", "raft-log"));
            case NEW_ADDRESSES -> List.of(drawn, new FaultSpec(kind, Target.of(Role.ALL), drawn.parameters()));
            case ROLLING_RESTART, RESTORE_ALL -> List.of(new FaultSpec(kind, Target.of(Role.ALL), drawn.parameters()));
            // The probes delete some of the other topics.
            case MEMBERSHIP -> List.of(with(drawn, "topic", TOPIC));
            // A drained broker gets no new replicas, and a coordinator must outlast a session to remove a dead member.
            case TRANSFER_STORM -> List.of(with(with(drawn, "every.ms", "3000"), "pause.ms", "7000"));
            case METADATA_LOSS -> List.of(with(drawn, "how", select(List.of("pause", "kill"), seed)));
            case SCARCE_RESOURCES -> List.of(with(drawn, "what", select(List.of("cpu", "descriptors", "gc"), seed)));
            case DEAD_LISTENER -> List.of(with(drawn, "listener", select(LISTENERS, seed)));
            // Only the metadata leader uses all pools.
            case STUCK_THREAD ->
                IntStream.range(0, BrokerPool.names().length)
                        .filter(pool -> Math.floorMod(seed - pool, SEEDS_FOR_ALL_POOLS) == 0)
                        .mapToObj(pool -> BrokerPool.names()[pool])
                        .map(pool ->
                                new FaultSpec(kind, Target.of(Role.CONTROLLER), new TreeMap<>(Map.of("pool", pool))))
                        .toList();
            default -> List.of(drawn);
        };
    }

    /** A fault that is over when it has been armed leaves nothing to hold. */
    private static Duration length(FaultId kind, Duration hold) {
        return switch (kind) {
            case ROLLING_RESTART, WIPE, RESTORE_ONE, RESTORE_ALL, NEW_ADDRESSES, LOW_SPACE_CATCH_UP -> Duration.ZERO;
            default -> hold;
        };
    }

    private static FaultSpec with(FaultSpec spec, String parameter, String value) {
        SortedMap<String, String> parameters = new TreeMap<>(spec.parameters());
        parameters.put(parameter, value);
        return new FaultSpec(spec.id(), spec.target(), parameters);
    }

    private static <T> T select(List<T> choices, long number) {
        return choices.get(Math.floorMod(number, choices.size()));
    }
}
