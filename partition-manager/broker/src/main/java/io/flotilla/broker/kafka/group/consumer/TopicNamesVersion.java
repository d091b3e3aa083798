package io.flotilla.broker.kafka.group.consumer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.metadata.MetadataImage;

/**
 * Counts changes of topic names and ACLs, so that patterns are matched again only then, and not at every leader change.
 *
 * <p>Threading: safe.
 */
final class TopicNamesVersion {
    @GuardedBy("this")
    private MetadataImage seen = MetadataImage.empty("");

    @GuardedBy("this")
    private long changes;

    /** Returns a version that stays the same while consecutive calls see the same topic names and ACLs. */
    synchronized long versionIn(MetadataImage image) {
        if (image.version() != seen.version()) {
            changes += differ(seen, image) ? 1 : 0;
            seen = image;
        }
        return changes;
    }

    private static boolean differ(MetadataImage before, MetadataImage after) {
        return !after.access().acls().equals(before.access().acls())
                || after.topicsChangedSince(before).stream()
                        .anyMatch(name -> before.topic(name).isPresent()
                                != after.topic(name).isPresent());
    }
}
