package io.flotilla.broker.group.upkeep;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Detects metadata changes that affect assignments: changes of topics, but not of their leaders.
 *
 * <p>Threading: not thread-safe; its owner holds a lock.
 */
final class TopicChangeDetector {
    private @Nullable MetadataImage seen;

    /** Returns whether topics were created, deleted or extended since the last call; true at first and after a reset. */
    boolean changed(MetadataImage image) {
        MetadataImage before = seen;
        seen = image;
        if (before == null || before.version() == image.version()) {
            return before == null;
        }
        return !before.deletedTopics().keySet().equals(image.deletedTopics().keySet())
                || image.topicsChangedSince(before).stream()
                        .anyMatch(name -> !isSame(before.topic(name), image.topic(name)));
    }

    /** Makes the next call report a change. */
    void reset() {
        seen = null;
    }

    private static boolean isSame(Optional<Topic> before, Optional<Topic> after) {
        return before.map(Topic::id).equals(after.map(Topic::id))
                && before.map(topic -> topic.partitions().size())
                        .equals(after.map(topic -> topic.partitions().size()));
    }
}
