package io.flotilla.raftlog.raft;

import java.util.function.Predicate;

/**
 * Selects the members of a host that share one write-ahead log with group commit. The others write and sync their own
 * files. The choice can change each time a member opens.
 *
 * @param bytes the size of the shared log on disk; 0 disables it
 * @param groups evaluated whenever a member opens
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
