package io.flotilla.raftlog.raft;

import java.util.function.Predicate;

/**
 * This says which members of a host write one log together, with one sync for all; the others write and sync files of their own.
 * A member may do the one in one life and the other in the next.
 *
 * @param bytes  of the shared log on the disk; 0 for none
 * @param groups asked whenever a member is opened
 */
public record LogSharing(long bytes, Predicate<GroupId> groups) {
    public static final LogSharing NONE = ofAll(0);

    public LogSharing {
        if (bytes < 0) {
            throw new IllegalArgumentException("bytes of the shared log is " + bytes + "; allowed: 0 or more");
        }
    }

    public static LogSharing ofAll(long bytes) {
        return new LogSharing(bytes, group -> true);
    }

    public boolean includes(GroupId group) {
        return bytes > 0 && groups.test(group);
    }
}
