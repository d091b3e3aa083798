package io.flotilla.export;

import io.flotilla.broker.identity.Membership;
import io.flotilla.broker.identity.ReadOnlyDirectory;
import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.replica.ReplayedMetadata;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.replica.StoredReplica;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ratis.storage.QuorumLossRecovery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds a replica in a data directory by the name or the id of its topic. Only a metadata voter stores the names. */
final class ReplicaFinder {
    private static final int LISTED_MAX = 20;

    private ReplicaFinder() {}

    /** @throws CommandFailed if there is no such replica */
    static StoredReplica find(
            ReadOnlyDirectory directory, List<StoredReplica> all, String topic, int partition, Consumer<String> notes)
            throws IOException {

        Optional<Membership> membership = directory.membership();
        MetadataImage image = membership
                .map(cluster -> metadataIn(directory.path(), cluster, notes))
                .orElseGet(() -> MetadataImage.empty("unknown"));
        String id = image.topic(topic).map(Topic::idText).orElseGet(() -> topic.replace("-", ""));
        for (StoredReplica replica : all) {
            if (replica.id().partition() == partition
                    && Topic.idText(replica.id().topicId()).equals(id)) {
                return replica;
            }
        }
        List<String> names = all.stream()
                .map(replica -> nameOf(replica.id(), image))
                .sorted()
                .limit(LISTED_MAX)
                .toList();
        throw new CommandFailed(new Failure(
                "cannot find partition " + topic + "-" + partition,
                "it is not among the " + all.size() + " replicas there, which include " + names,
                "use another broker's directory, or the topic's id if the names are missing",
                ExitCode.NOT_FOUND));
    }

    private static String nameOf(PartitionId id, MetadataImage image) {
        return image.topic(id.topicId()).map(Topic::name).orElseGet(() -> Topic.idText(id.topicId())) + " "
                + id.partition();
    }

    private static MetadataImage metadataIn(Path directory, Membership cluster, Consumer<String> notes) {
        ReplayedMetadata metadata = new ReplayedMetadata(cluster.metadataDirectoryIn(directory), cluster.clusterId());
        Path raft = directory.resolve("raft");
        try {
            if (Files.isDirectory(raft)) {
                QuorumLossRecovery.of(RaftSettings.in(raft)).replay(cluster.metadataGroup(), metadata);
            } else {
                metadata.open();
            }
        } catch (IOException unreadable) {
            notes.accept("topic names may be missing or outdated, because the metadata cannot be read: " + unreadable);
        }
        return metadata.current().image();
    }
}
