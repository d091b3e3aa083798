package io.flotilla.chaos.fault.operator;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Parameters;
import io.flotilla.chaos.fault.SlowRecoveryFault;
import io.flotilla.client.ReplicaRole;
import io.flotilla.protocol.error.LogException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs an operator's action on a healthy cluster, which must then become healthy again with one history. Each step may take
 * {@code timeout.ms}. A restored broker may exit instead of serving what it has, and is started again.
 *
 * <p>The action runs in {@link #verify}, because a fault that fails to arm is only skipped. {@link #awaitRecovery} reports a
 * wrong outcome, which violates C18.
 */
public final class OperatorFault implements SlowRecoveryFault {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final FaultContext context;
    private final FaultSpec spec;
    private final long seed;
    private final OperatorAction action;
    private final Duration timeout;
    private final ScratchTopic topic;
    private List<Integer> brokers = List.of();
    private List<Integer> restored = List.of();
    private int metadataVoters;
    private @Nullable FaultException failure;

    public OperatorFault(FaultContext context, FaultSpec spec, long seed, OperatorAction action) {
        this.context = context;
        this.spec = spec;
        this.seed = seed;
        this.action = action;
        Parameters parameters = Parameters.of(spec);
        this.timeout = Duration.ofMillis(parameters.number("timeout.ms", 120_000, 1_000, 3_600_000));
        parameters.requireAllKnown();
        this.topic = new ScratchTopic(context.cluster(), seed, timeout);
    }

    @Override
    public List<Integer> arm() {
        if (context.cluster().brokerIds().size() < 3) {
            throw new FaultException(spec.id() + " needs at least 3 brokers");
        }
        metadataVoters = context.roles().metadataVoters().size();
        topic.create();
        awaitHealthy();
        brokers = context.roles().resolve(spec.target(), seed);
        if (spec.id() == FaultId.RESTORE_ONE || spec.id() == FaultId.RESTORE_ALL) {
            restored = brokers;
            restored.forEach(context::allowExit);
        }
        return brokers;
    }

    @Override
    public String verify() {
        if (failure == null) {
            try {
                return action.perform(brokers, topic);
            } catch (IOException | FaultException | IllegalStateException | LogException failed) {
                failure = new FaultException(String.valueOf(failed.getMessage()), failed);
            } finally {
                context.launch(brokers);
            }
        }
        throw failure;
    }

    @Override
    public void disarm() {
        context.launch(brokers);
    }

    @Override
    public void awaitRecovery() {
        try {
            context.awaitReady(brokers);
            if (failure != null) {
                throw failure;
            }
            // A replica with another history must not look caught up merely because nothing is written.
            topic.append(context.cluster().bootstrap(), 1);
            awaitHealthy();
            topic.requireAcknowledgedRecords();
            topic.delete();
        } finally {
            restored.forEach(context::forbidExit);
        }
    }

    private void awaitHealthy() {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        for (Optional<String> problem = problem(); problem.isPresent(); problem = problem()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new FaultException("after " + timeout.toSeconds() + " s, " + problem.get());
            }
            context.launch(restored);
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private Optional<String> problem() {
        return topic.difference().or(this::unhealthyReplica).or(this::missingMetadataVoter);
    }

    private Optional<String> unhealthyReplica() {
        return context.cluster().brokerIds().stream()
                .flatMap(id -> context.roles().replicas(id).stream()
                        .filter(replica ->
                                replica.role() != ReplicaRole.LEADER && replica.role() != ReplicaRole.FOLLOWER)
                        .map(replica -> replica.partition() + " is " + replica.role() + " on broker " + id))
                .findFirst();
    }

    private Optional<String> missingMetadataVoter() {
        List<Integer> voters = context.roles().metadataVoters();
        return voters.size() < metadataVoters
                ? Optional.of("the metadata has only the voters " + voters)
                : Optional.empty();
    }
}
