package io.flotilla.suite.membership;

import io.flotilla.chaos.run.ScenarioContext;
import io.flotilla.client.Admin;
import io.flotilla.client.BrokerDescription;
import io.flotilla.client.OperationDescription;
import io.flotilla.client.OperationState;
import io.flotilla.client.PartitionDescription;
import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.protocol.error.LogException;
import io.flotilla.suite.scenario.ProgressLog;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Gives a membership change access to the cluster, and waits for the operations that it starts.
 *
 * @param random seeded with the run's seed
 * @param outage how long the metadata has no quorum in {@code METADATA_OUTAGE}
 */
record Operator(
        ProcessCluster cluster,
        ScenarioContext context,
        SplittableRandom random,
        Duration outage,
        ProgressLog progress) {
    static final String TOPIC = "membership";
    static final int PARTITIONS = 15;

    private static final Duration OPERATION_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration SERVICE_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration SPREAD_TIMEOUT = Duration.ofMinutes(2);
    private static final int PROGRESS_RECORDS = 100;

    Admin admin() {
        return cluster.client().admin();
    }

    void report(String event) {
        progress.print(event + ", " + context.acknowledged() + " values acknowledged");
    }

    /** Waits for acknowledgements, which show that the cluster is serving. */
    void awaitService() {
        context.awaitAcknowledged(PROGRESS_RECORDS, SERVICE_TIMEOUT);
    }

    /**
     * Waits for an operation to finish, even if brokers fail meanwhile.
     *
     * @throws IllegalStateException if it takes too long or does not end in the state {@code DONE}
     */
    void awaitDone(OperationDescription begun) {
        Awaiting.until(
                OPERATION_TIMEOUT,
                begun.job() + " done",
                () -> orDefault(() -> admin().operation(begun.id()), begun).state() != OperationState.RUNNING,
                () -> orDefault(() -> admin().operation(begun.id()), begun).toString());
        OperationDescription ended = admin().operation(begun.id());
        if (ended.state() != OperationState.DONE) {
            throw new IllegalStateException("operation ended as " + ended);
        }
        report(begun.job() + " is done");
    }

    /**
     * Returns the result of a request, or {@code otherwise} if it fails, as it may while the metadata has no leader.
     */
    static <T> T orDefault(Supplier<T> question, T otherwise) {
        try {
            return question.get();
        } catch (LogException failure) {
            return otherwise;
        }
    }

    List<PartitionDescription> partitions() {
        return admin().describeTopic(TOPIC).partitions();
    }

    /** Waits until the metadata of every partition satisfies a condition. */
    void awaitPartitions(String expectation, Predicate<PartitionDescription> condition) {
        Awaiting.until(
                OPERATION_TIMEOUT,
                expectation,
                () -> orDefault(this::partitions, List.<PartitionDescription>of()).stream()
                                .filter(condition)
                                .count()
                        == PARTITIONS,
                () -> orDefault(this::partitions, List.of()).toString());
    }

    /** Waits until leadership of the topic's partitions is balanced over exactly these brokers. */
    void awaitEvenLeaders(Collection<Integer> brokers) {
        TreeMap<Integer, Integer> counts = new TreeMap<>();
        Awaiting.until(
                SPREAD_TIMEOUT,
                "leaders even over brokers " + brokers,
                () -> {
                    counts.clear();
                    counts.putAll(cluster.leaders().counts(TOPIC));
                    int sum = brokers.stream().mapToInt(counts::get).sum();
                    int most = brokers.stream().mapToInt(counts::get).max().orElseThrow();
                    int fewest = brokers.stream().mapToInt(counts::get).min().orElseThrow();
                    return sum == PARTITIONS && most - fewest <= 1;
                },
                () -> "leaders by broker are " + counts);
        report("leaders by broker are " + counts);
    }

    /** Returns the metadata leader, waiting until there is one. */
    int controller() {
        int[] found = {-1};
        Awaiting.until(
                SERVICE_TIMEOUT,
                "a leader of the metadata",
                () -> {
                    found[0] = orDefault(
                            () -> admin().describeCluster()
                                    .metadataLeaderBrokerId()
                                    .orElse(-1),
                            -1);
                    return found[0] > 0 && cluster.isRunning(found[0]);
                },
                () -> "none is known");
        return found[0];
    }

    /** Requires clients to keep receiving acknowledgements for the given time. */
    void requireServiceFor(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - end < 0) {
            awaitService();
        }
    }

    List<Integer> registered() {
        return admin().describeCluster().brokers().stream()
                .map(BrokerDescription::brokerId)
                .sorted()
                .toList();
    }
}
