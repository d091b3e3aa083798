package io.flotilla.broker.kafka.group.consumer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.access.Access;
import io.flotilla.metadata.access.AclAuthorizer;
import java.util.Set;

/**
 * Counts changes of topic names and ACLs, so that patterns are matched again only then, and not at every leader change.
 *
 * <p>Threading: safe.
 */
final class TopicNamesVersion {
    private static final long NONE_SEEN = -1;

    @GuardedBy("this")
    private long imageVersion = NONE_SEEN;

    @GuardedBy("this")
    private Set<String> names = Set.of();

    @GuardedBy("this")
    private AclAuthorizer aclAuthorizer = Access.NONE.acls();

    @GuardedBy("this")
    private long changes;

    /** Returns a version that stays the same while consecutive calls see the same topic names and ACLs. */
    synchronized long versionIn(MetadataImage image) {
        if (image.version() != imageVersion) {
            imageVersion = image.version();
            Set<String> now = image.topics().keySet();
            if (!now.equals(names) || !image.access().acls().equals(aclAuthorizer)) {
                names = now;
                aclAuthorizer = image.access().acls();
                changes++;
            }
        }
        return changes;
    }
}
