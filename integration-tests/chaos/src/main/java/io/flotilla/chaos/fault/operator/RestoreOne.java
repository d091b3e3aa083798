package io.flotilla.chaos.fault.operator;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.client.ReplicaDescription;
import io.flotilla.client.ReplicaRole;
import io.flotilla.client.TopicPartition;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** N33: a broker is restored from a snapshot that lacks records which it has acknowledged. */
public record RestoreOne(FaultContext context) implements OperatorAction {
    private static final int RECORDS = 100;

    @Override
    public String perform(List<Integer> brokers, ScratchTopic topic) throws IOException {
        context.requireMinority(brokers, false);
        String bootstrap = context.cluster().bootstrap();
        try (var snapshots = new Snapshots(context)) {
            for (int id : brokers) {
                snapshots.take(id);
            }
            topic.append(bootstrap, RECORDS);
            topic.awaitReplicated(bootstrap);
            context.kill(brokers);
            awaitLeaders();
            topic.append(bootstrap, RECORDS);
            for (int id : brokers) {
                snapshots.restore(id);
            }
        }
        return FaultContext.names(brokers) + " lost " + RECORDS + " applied records";
    }

    /** The others must elect their leaders first: a vote with the shortened log could lose acknowledged records. */
    private void awaitLeaders() {
        context.roles().metadataLeader();
        FaultContext.await(
                context.readyTimeout(), "new leaders", () -> leaderless().isEmpty(), () -> leaderless() + " have none");
    }

    /** Leaves out partitions with a single running replica, which cannot elect a leader. */
    private List<TopicPartition> leaderless() {
        Map<TopicPartition, List<ReplicaRole>> roles = context.cluster().respondingIds().stream()
                .flatMap(id -> context.roles().replicas(id).stream())
                .collect(Collectors.groupingBy(
                        ReplicaDescription::partition,
                        Collectors.mapping(ReplicaDescription::role, Collectors.toList())));
        return roles.entrySet().stream()
                .filter(partition ->
                        partition.getValue().size() > 1 && !partition.getValue().contains(ReplicaRole.LEADER))
                .map(Map.Entry::getKey)
                .toList();
    }
}
