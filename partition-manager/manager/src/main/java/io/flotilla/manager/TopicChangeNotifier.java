package io.flotilla.manager;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Notifies local replicas of changes to their topics: a new batch size limit, or a deletion, so that requests waiting
 * on a replica learn that it is no longer served.
 *
 * <p>Threading: not thread-safe; the owner makes one call at a time.
 */
final class TopicChangeNotifier {
    private final LocalReplicas replicas;
    private final Set<PartitionId> deleted = new HashSet<>();

    TopicChangeNotifier(LocalReplicas replicas) {
        this.replicas = replicas;
    }

    /** Idempotent. */
    void notifyReplicas(MetadataImage image, Set<PartitionId> present) {
        Map<UUID, Integer> batchBytesMax = new HashMap<>();
        deleted.retainAll(present);
        for (PartitionId id : present) {
            Optional<Topic> topic = image.topic(id.topicId());
            if (topic.isPresent()) {
                replicas.setBatchBytesMax(id, batchBytesMax.computeIfAbsent(id.topicId(), unused -> topic.get()
                        .settings()
                        .batchBytesMax()));
                deleted.remove(id);
            } else if (deleted.add(id)) {
                replicas.wake(id);
            }
        }
    }
}
