package io.flotilla.broker.group.upkeep;

import io.flotilla.metadata.MetadataImage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Detects metadata changes that affect assignments: changes of topics, but not of their leaders.
 *
 * <p>Threading: not thread-safe; its owner holds a lock.
 */
public final class TopicChangeDetector {
    private static final long NONE_SEEN = -1;

    private long version = NONE_SEEN;
    private Map<UUID, Integer> partitions = Map.of();
    private Set<UUID> deleted = Set.of();

    /** Returns whether topics were created, deleted or extended since the last call; true at first and after a reset. */
    public boolean changed(MetadataImage image) {
        if (image.version() == version) {
            return false;
        }
        boolean first = version == NONE_SEEN;
        version = image.version();
        Map<UUID, Integer> counts = new HashMap<>();
        image.topics()
                .values()
                .forEach(topic -> counts.put(topic.id(), topic.partitions().size()));
        Set<UUID> gone = new HashSet<>(image.deletedTopics().keySet());
        boolean same = !first && counts.equals(partitions) && gone.equals(deleted);
        partitions = counts;
        deleted = gone;
        return !same;
    }

    /** Makes the next call report a change. */
    public void reset() {
        version = NONE_SEEN;
    }
}
