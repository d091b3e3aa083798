package io.flotilla.chaos.selftest;

import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Target;
import io.flotilla.chaos.plan.Episode;
import io.flotilla.chaos.plan.HeldPlan;
import io.flotilla.chaos.plan.Plan;
import io.flotilla.chaos.plan.PlannedFault;
import io.flotilla.chaos.port.ClientKind;
import io.flotilla.chaos.run.RunSettings;
import io.flotilla.chaos.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import lombok.AccessLevel;
import lombok.With;

/**
 * The cluster, workloads and faults that expose one injected bug. It is small and short, because a selftest runs it
 * many times.
 *
 * @param brokers    1 to 9
 * @param overrides  settings of all brokers
 * @param workloads  that run, by name
 * @param faults     of one episode
 * @param episodes   how often it happens, 0 or more
 * @param quiet the quiet period after each episode
 * @param lasting the least time for which the clients run
 * @param recoveryTimeout how long the cluster has to recover after the faults before it counts as dead; the clients run
 *     that long if it may die, and otherwise briefly
 * @param mayDie whether the bug shows as a cluster that no longer serves
 * @param requiresDisks whether each broker needs its own file system, whose power can be cut
 * @param held whether the faults are those of a {@link HeldPlan}, with its probes and its light load
 * @param client the client library of the workloads
 */
@With(AccessLevel.PRIVATE)
record SelftestScenario(
        int brokers,
        Map<String, String> overrides,
        Set<String> workloads,
        List<FaultTemplate> faults,
        int episodes,
        Duration quiet,
        Duration lasting,
        Duration recoveryTimeout,
        boolean mayDie,
        boolean requiresDisks,
        boolean held,
        ClientKind client) {
    private static final long SETTLE_MILLIS = 1_500;
    private static final Duration HEALED = Duration.ofSeconds(3);
    private static final Duration FINAL_TIMEOUT = Duration.ofSeconds(20);

    /** The timeout for the final reads of a cluster that may be dead. */
    private static final Duration FINAL_TIMEOUT_OF_DEAD = Duration.ofSeconds(5);

    /** The clients run this much longer than the recovery timeout, so that it expires while they still run. */
    private static final Duration BEYOND_PATIENCE = Duration.ofSeconds(1);

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(10);

    /** The timeout of calls and sends to a cluster that may be dead. */
    private static final Duration TIMEOUT_OF_DEAD = Duration.ofSeconds(3);

    private static final double RECORDS_PER_SECOND = 200;
    private static final long WARM_UP_RECORDS = 100;
    private static final int RUN_MAX = 20;
    private static final int PAYLOAD_BYTES_MAX = 600;
    private static final int PARTITIONS = 4;
    private static final int PARTITIONS_OF_DEAD = 2;

    /** As many as the group's topic has partitions, so that one that hangs has something to lose. */
    private static final int MEMBERS = 2;

    private static final Duration CHURN_INTERVAL = Duration.ofSeconds(1);

    SelftestScenario {
        overrides = Map.copyOf(overrides);
        workloads = Set.copyOf(workloads);
        faults = List.copyOf(faults);
    }

    /** A fault of an episode, without its seed. Times are in milliseconds. */
    record FaultTemplate(FaultId id, Target target, long delay, long length, Map<String, String> parameters) {
        static FaultTemplate of(FaultId id, Target.Role role, long delay, long length) {
            return new FaultTemplate(id, Target.of(role), delay, length, Map.of());
        }

        FaultTemplate count(int count) {
            return new FaultTemplate(id, new Target(target.role(), count), delay, length, parameters);
        }

        FaultTemplate with(String parameter, String value) {
            Map<String, String> more = new TreeMap<>(parameters);
            more.put(parameter, value);
            return new FaultTemplate(id, target, delay, length, more);
        }
    }

    /** Creates a scenario with three brokers, the workloads W2 and {@code reads}, and one episode of these faults. */
    static SelftestScenario of(FaultTemplate... faults) {
        return new SelftestScenario(
                3,
                Map.of(),
                Set.of("W2", "reads"),
                List.of(faults),
                faults.length == 0 ? 0 : 1,
                Duration.ofSeconds(2),
                Duration.ZERO,
                Duration.ofSeconds(30),
                false,
                false,
                false,
                ClientKind.FLOTILLA);
    }

    SelftestScenario onBrokers(int count) {
        return withBrokers(count);
    }

    SelftestScenario with(String setting, String value) {
        return with(Map.of(setting, value));
    }

    SelftestScenario with(Map<String, String> settings) {
        Map<String, String> more = new TreeMap<>(overrides);
        more.putAll(settings);
        return withOverrides(more);
    }

    SelftestScenario running(String... names) {
        return withWorkloads(Set.of(names));
    }

    SelftestScenario times(int count) {
        return withEpisodes(count);
    }

    SelftestScenario quiet(Duration longer) {
        return withQuiet(longer);
    }

    SelftestScenario lasting(Duration longer) {
        return withLasting(longer);
    }

    SelftestScenario orDeadAfter(Duration limit) {
        return withRecoveryTimeout(limit).withMayDie(true);
    }

    SelftestScenario onDisks() {
        return withRequiresDisks(true);
    }

    SelftestScenario holding() {
        return with(HeldPlan.BROKER_SETTINGS).withHeld(true);
    }

    SelftestScenario through(ClientKind other) {
        return withClient(other);
    }

    /** A scenario that needs one client library gets it, whichever the selftest was asked to use. */
    ClientKind clientFor(ClientKind requested) {
        return client == ClientKind.KAFKA || workloads.contains("W11") ? client : requested;
    }

    /** On a slow machine, a fault that came after a fixed time could find no acknowledged record to lose. */
    long warmUpRecords() {
        return workloads.contains("W2") || workloads.contains("W11") ? WARM_UP_RECORDS : 0;
    }

    private Duration healed() {
        return mayDie ? recoveryTimeout.plus(BEYOND_PATIENCE) : HEALED;
    }

    /** Kinds of faults that it needs. */
    Set<FaultId> faultIds() {
        Set<FaultId> ids = EnumSet.noneOf(FaultId.class);
        faults.forEach(faultTemplate -> ids.add(faultTemplate.id()));
        return ids;
    }

    /** Returns the run's settings for a seed. */
    RunSettings settings(String name, long seed) {
        if (held) {
            return RunSettings.held(plan(HeldPlan.NAME, seed));
        }
        WorkloadSettings usual = WorkloadSettings.defaults(seed);
        WorkloadSettings small = new WorkloadSettings(
                seed,
                mayDie ? PARTITIONS_OF_DEAD : PARTITIONS,
                RECORDS_PER_SECOND,
                usual.producers(),
                RUN_MAX,
                PAYLOAD_BYTES_MAX,
                MEMBERS,
                CHURN_INTERVAL,
                usual.boundInterval(),
                mayDie ? TIMEOUT_OF_DEAD : CALL_TIMEOUT,
                mayDie ? TIMEOUT_OF_DEAD : DELIVERY_TIMEOUT);
        Duration finalTimeout = mayDie ? FINAL_TIMEOUT_OF_DEAD : FINAL_TIMEOUT;
        return new RunSettings("selftest", plan(name, seed), small, client, workloads, healed(), false, finalTimeout);
    }

    private Plan plan(String name, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Episode> all = new ArrayList<>();
        long start = SETTLE_MILLIS;
        for (int number = 1; number <= episodes; number++) {
            List<PlannedFault> planned = faults.stream()
                    .map(faultTemplate -> new PlannedFault(
                            new FaultSpec(
                                    faultTemplate.id(),
                                    faultTemplate.target(),
                                    new TreeMap<>(faultTemplate.parameters())),
                            random.nextLong(),
                            faultTemplate.delay(),
                            faultTemplate.length()))
                    .toList();
            Episode episode = new Episode(number, start, random.nextLong(), planned, quiet.toMillis());
            all.add(episode);
            start = episode.endMillis();
        }
        return new Plan(seed, name, brokers, SETTLE_MILLIS, all, lasting.toMillis());
    }
}
