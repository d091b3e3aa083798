package io.flotilla.metadata.replica;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.access.Access;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * The last few images of this replica, so that a reconnecting broker can get a delta instead of a full image. The
 * images share most of their content, so each costs at most its maps.
 *
 * <p>Threading: thread-safe.
 */
final class RecentImages {
    /** Versions that a broker may have missed while it looked for another voter. */
    static final int IMAGES_MAX = 64;

    /**
     * The total number of topics in all retained images, at about 100 bytes each. One image is always retained,
     * whatever its size.
     */
    static final long TOPICS_MAX = 200_000;

    private final Deque<MetadataImage> images = new ArrayDeque<>();
    private long topics;

    /** @param newest later than all before */
    synchronized void add(MetadataImage newest) {
        images.addLast(newest);
        topics += topicsOf(newest);
        while (images.size() > 1 && (images.size() > IMAGES_MAX || topics > TOPICS_MAX)) {
            topics -= topicsOf(images.removeFirst());
        }
    }

    synchronized Optional<MetadataImage> at(long version) {
        return images.stream().filter(image -> image.version() == version).findFirst();
    }

    /** A user, an ACL or a quota costs about as much as a topic, and counts as one. */
    private static int topicsOf(MetadataImage image) {
        Access access = image.access();
        return image.topics().size()
                + image.deletedTopics().size()
                + access.users().size()
                + access.acls().all().size()
                + access.quotas().all().size();
    }
}
