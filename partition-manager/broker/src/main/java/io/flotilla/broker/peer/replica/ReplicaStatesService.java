package io.flotilla.broker.peer.replica;

import io.flotilla.broker.health.ReplicaState;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.internal.v1.ReadReplicaStatesRequest;
import io.flotilla.broker.internal.v1.ReadReplicaStatesResponse;
import io.flotilla.broker.internal.v1.ReplicaStateReport;
import io.flotilla.broker.peer.InternalRequests;
import io.flotilla.broker.peer.PeerServer;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.ReplicaStatistics;
import io.flotilla.raftlog.partition.replica.PartitionHost;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Serves ReadReplicaStates: reports the state of this broker's replicas. It must not serve before startup has opened them,
 * because a replica that is absent from a report counts as lost.
 *
 * <p>Threading: safe for all threads.
 */
public final class ReplicaStatesService {
    private final PartitionHost partitions;

    public ReplicaStatesService(PartitionHost partitions) {
        this.partitions = partitions;
    }

    public void addTo(PeerServer server) {
        server.serve(InternalServiceGrpc.getReadReplicaStatesMethod(), this::handle);
    }

    private ReadReplicaStatesResponse handle(ReadReplicaStatesRequest request) {
        Set<UUID> topics = request.getTopicIdsList().stream()
                .map(InternalRequests::topicIdOf)
                .collect(Collectors.toSet());
        ReadReplicaStatesResponse.Builder response = ReadReplicaStatesResponse.newBuilder();
        statesOf(partitions, topics).forEach((id, state) -> response.addReplicas(report(id, state)));
        return response.build();
    }

    static Map<PartitionId, ReplicaState> statesOf(PartitionHost partitions, Set<UUID> topics) {
        Map<PartitionId, ReplicaState> states = new HashMap<>();
        for (Partition replica : partitions.all()) {
            PartitionId id = replica.id();
            if (topics.contains(id.topicId())) {
                states.put(
                        id,
                        ReplicaState.of(
                                replica,
                                partitions
                                        .statistics(id.groupId(replica.incarnation()))
                                        .flatMap(ReplicaStatistics::progress)));
            }
        }
        return states;
    }

    private static ReplicaStateReport report(PartitionId id, ReplicaState state) {
        ReplicaStateReport.Builder report = ReplicaStateReport.newBuilder()
                .setTopicId(id.topicId().toString())
                .setPartition(id.partition())
                .setIncarnation(state.incarnation())
                .setStopped(state.stopped())
                .setTerm(state.term())
                .setReady(state.ready())
                .setLogStartOffset(state.logStartOffset())
                .setHighWatermark(state.highWatermark())
                .addAllInSyncBrokerIds(state.inSync());
        state.leader().ifPresent(report::setLeaderBrokerId);
        return report.build();
    }

    static Map<PartitionId, ReplicaState> statesIn(ReadReplicaStatesResponse response) {
        Map<PartitionId, ReplicaState> states = new HashMap<>();
        for (ReplicaStateReport report : response.getReplicasList()) {
            states.put(
                    new PartitionId(UUID.fromString(report.getTopicId()), report.getPartition()),
                    new ReplicaState(
                            report.getIncarnation(),
                            report.getStopped(),
                            report.getTerm(),
                            report.hasLeaderBrokerId() ? Optional.of(report.getLeaderBrokerId()) : Optional.empty(),
                            report.getReady(),
                            report.getLogStartOffset(),
                            report.getHighWatermark(),
                            report.getInSyncBrokerIdsList()));
        }
        return states;
    }
}
