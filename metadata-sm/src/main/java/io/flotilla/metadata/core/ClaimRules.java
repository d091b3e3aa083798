package io.flotilla.metadata.core;

import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Tracks which initial replicas have never existed, which a disk that may have lost files cannot know (ADR 0006). */
final class ClaimRules {
    /** With fewer replicas, no entry is committed without all of them. */
    private static final int REPLICAS_MIN = 3;

    private ClaimRules() {}

    static PartitionAssignment newPartition(MetadataImage image, int number, List<PeerId> replicas) {
        PartitionAssignment partition = PartitionAssignment.leaderless(number, replicas);
        return image.supports(Feature.REPLICA_CLAIMS) && replicas.size() >= REPLICAS_MIN
                ? partition.withUnclaimed(partition.replicas())
                : partition;
    }

    static Applied claim(MetadataImage before, MetadataCommand.ClaimReplicas command) {
        Map<UUID, List<PartitionAssignment>> changed = new TreeMap<>();
        for (PartitionId id : command.partitions()) {
            before.partition(id)
                    .filter(known -> known.unclaimed().contains(command.peer()))
                    .ifPresent(known -> {
                        List<PeerId> others = new ArrayList<>(known.unclaimed());
                        others.remove(command.peer());
                        changed.computeIfAbsent(
                                        id.topicId(),
                                        topic -> new ArrayList<>(before.topic(topic)
                                                .orElseThrow()
                                                .partitions()))
                                .set(id.partition(), known.withUnclaimed(others));
                    });
        }
        List<Topic> topics = new ArrayList<>();
        changed.forEach(
                (id, partitions) -> topics.add(before.topic(id).orElseThrow().withPartitions(partitions)));
        return Applied.accepted(topics.isEmpty() ? before : before.with(topics), new Result.ReplicasClaimed());
    }
}
