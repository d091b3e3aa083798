package io.flotilla.metadata;

import java.util.Map;

/**
 * A deleted topic that can still be undeleted. Its name is free, and its replicas stay on disk.
 *
 * @param topic its state at the time of deletion
 * @param deletedAtMillis the cluster time of the deletion, in milliseconds since the epoch
 * @param purgeAtMillis the cluster time from which it may be purged, in milliseconds since the epoch
 */
public record DeletedTopic(Topic topic, long deletedAtMillis, long purgeAtMillis) {
    public DeletedTopic {
        topic = topic.inheriting(Map.of()); // it gets the defaults of that time if it is restored
    }
}
