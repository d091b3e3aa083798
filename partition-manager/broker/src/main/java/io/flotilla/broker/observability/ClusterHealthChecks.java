package io.flotilla.broker.observability;

import io.flotilla.broker.health.Alarm;
import io.flotilla.broker.health.Problem;
import io.flotilla.broker.health.ReplicaHealth;
import io.flotilla.broker.metadata.BrokerMetadata;
import io.flotilla.broker.voter.MetadataRole;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.core.RecoveryRules;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.ReplicaStatistics;
import io.flotilla.raftlog.partition.replica.PartitionHost;
import io.flotilla.raftlog.raft.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The health checks of a broker's Raft members. Threading: thread-safe. */
public final class ClusterHealthChecks {
    private static final String METADATA = "metadata";

    private final PeerId self;
    private final BrokerMetadata metadata;
    private final MetadataRole role;
    private final PartitionHost partitions;

    public ClusterHealthChecks(PeerId self, BrokerMetadata metadata, MetadataRole role, PartitionHost partitions) {
        this.self = self;
        this.metadata = metadata;
        this.role = role;
        this.partitions = partitions;
    }

    /** Fails if the local metadata voter has failed. */
    public List<Problem> liveness() {
        return role
                .failure()
                .map(reason -> new Problem(METADATA, "this broker's replica has failed: " + reason.getMessage()))
                .stream()
                .toList();
    }

    /** Returns an alarm for each local Raft member that has diverged from its group, until it is a voter again. */
    public List<Alarm> alarms() {
        MetadataImage image = metadata.image();
        Stream<String> replicas = partitions.diverged().stream()
                .map(id -> "partition "
                        + image.topic(id.topicId())
                                .map(topic -> topic.name() + "-" + id.partition())
                                .orElseGet(id::toString));
        return Stream.concat(role.hasDiverged() ? Stream.of("the metadata") : Stream.empty(), replicas)
                .map(name -> new Alarm(
                        Alarm.Kind.REPLICA_DIVERGED,
                        "its replica of " + name + " has diverged from the leader's and is being replaced"))
                .toList();
    }

    /** Fails while a local Raft member has no leader or lags. */
    public List<Problem> readiness() {
        List<Problem> problems = new ArrayList<>();
        metadataProblem().ifPresent(problems::add);
        addReplicaProblems(problems);
        return problems;
    }

    private Optional<Problem> metadataProblem() {
        Optional<String> reason = role.voter()
                .map(voter -> ReplicaHealth.notReady(voter.leadership(), voter.failure(), voter.progress()))
                .orElseGet(() -> metadata.quorum().leader().isPresent()
                        ? Optional.empty()
                        : Optional.of("no leader of the cluster's metadata is known"));
        return reason.map(why -> new Problem(METADATA, why));
    }

    private void addReplicaProblems(List<Problem> problems) {
        MetadataImage image = metadata.image();
        Map<PartitionId, ReplicaStatistics> present =
                partitions.statistics().stream().collect(Collectors.toMap(ReplicaStatistics::id, Function.identity()));
        for (Topic topic : image.topics().values()) {
            for (PartitionAssignment assignment : topic.partitions()) {
                replicaProblem(image, assignment, present.get(topic.partitionId(assignment.partition())))
                        .ifPresent(why -> problems.add(
                                new Problem("partition " + topic.name() + "-" + assignment.partition(), why)));
            }
        }
    }

    /** Replicas are matched by broker id, so a broker with a new disk is not ready until its replicas are recreated. */
    private Optional<String> replicaProblem(
            MetadataImage image, PartitionAssignment assignment, @Nullable ReplicaStatistics replica) {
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
