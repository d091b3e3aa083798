package io.flotilla.broker;

import io.flotilla.broker.health.HealthReport;
import io.flotilla.broker.health.Problem;
import io.flotilla.broker.health.ReplicaHealth;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.core.RecoveryRules;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.ReplicaStatistics;
import io.flotilla.raftlog.raft.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The liveness and readiness checks of a broker. Liveness decides whether to restart this broker, and readiness whether a rolling
 * restart may continue with the next one.
 *
 * <p>Threading: every method may be called by any thread.
 */
final class BrokerHealth {
    private static final String BROKER = "broker";
    private static final String METADATA = "metadata";

    private volatile @Nullable String notServing =
            "it is searching for its cluster at the seeds; the log shows which brokers it is waiting for";
    private volatile @Nullable Throwable failure;
    private volatile @Nullable ClusterMember member;

    /** Records that the broker has found its cluster and is about to register. */
    void joined(ClusterMember joined) {
        member = joined;
        notServing = "it is not registered with the cluster yet";
    }

    /** Records that the broker is registered, has the cluster's metadata and serves clients. */
    void serving() {
        notServing = null;
    }

    /** Records that a graceful shutdown has begun. */
    void stopping() {
        notServing = "it is stopping";
        member = null;
    }

    /** Records that the broker cannot continue or could not start. */
    void failed(Throwable reason) {
        failure = reason;
    }

    /** The liveness check. It fails when only a restart can help. */
    HealthReport alive() {
        List<Problem> problems = new ArrayList<>();
        Throwable fatal = failure;
        if (fatal != null) {
            problems.add(new Problem(BROKER, "it cannot continue: " + fatal.getMessage()));
        }
        ClusterMember running = member;
        if (running != null) {
            running.metadataFailure()
                    .ifPresent(reason -> problems.add(
                            new Problem(METADATA, "this broker's replica has failed: " + reason.getMessage())));
        }
        return new HealthReport(problems);
    }

    /** The readiness check. It fails while the broker is not registered, or a local Raft member has no leader or lags. */
    HealthReport ready() {
        HealthReport alive = alive();
        String reason = notServing;
        ClusterMember running = member;
        if (!alive.isGood()) {
            return alive;
        }
        if (reason != null || running == null) {
            return new HealthReport(List.of(new Problem(BROKER, reason == null ? "it is stopping" : reason)));
        }
        List<Problem> problems = new ArrayList<>();
        metadataProblem(running).ifPresent(problems::add);
        addReplicaProblems(running, problems);
        return new HealthReport(problems);
    }

    private static Optional<Problem> metadataProblem(ClusterMember running) {
        Optional<String> reason = running.voter()
                .map(voter -> ReplicaHealth.notReady(voter.leadership(), voter.failure(), voter.progress()))
                .orElseGet(() -> running.metadata().quorum().leader().isPresent()
                        ? Optional.empty()
                        : Optional.of("no leader of the cluster's metadata is known"));
        return reason.map(why -> new Problem(METADATA, why));
    }

    private static void addReplicaProblems(ClusterMember running, List<Problem> problems) {
        MetadataImage image = running.metadata().image();
        Map<PartitionId, ReplicaStatistics> present = running.partitions().statistics().stream()
                .collect(Collectors.toMap(ReplicaStatistics::id, Function.identity()));
        for (Topic topic : image.topics().values()) {
            for (PartitionAssignment assignment : topic.partitions()) {
                replicaProblem(
                                image,
                                assignment,
                                running.self(),
                                present.get(topic.partitionId(assignment.partition())))
                        .ifPresent(why -> problems.add(
                                new Problem("partition " + topic.name() + "-" + assignment.partition(), why)));
            }
        }
    }

    /** Replicas are matched by broker id, so a broker with a new disk is not ready until its replicas are recreated. */
    private static Optional<String> replicaProblem(
            MetadataImage image, PartitionAssignment assignment, PeerId self, @Nullable ReplicaStatistics replica) {
        if (assignment.replicas().stream().noneMatch(peer -> peer.nodeId() == self.nodeId())) {
            return Optional.empty();
        }
        boolean votes = assignment.voters().contains(self);
        if (!votes && !assignment.replicas().contains(self)) {
            return Optional.of(
                    "its replica was lost with the previous data directory"
                            + (RecoveryRules.hasLiveMajority(image, assignment)
                                    ? " and is being recreated"
                                    : ", and no majority is left to recreate it; start the other brokers, or see 'flotilla partition recover --help'"));
        }
        if (replica == null) {
            return Optional.of("its replica is not open yet");
        }
        return ReplicaHealth.notReady(replica.leadership(), replica.failure(), replica.progress())
                .or(() -> votes ? Optional.empty() : Optional.of("its replica is not a voter at the moment"));
    }
}
