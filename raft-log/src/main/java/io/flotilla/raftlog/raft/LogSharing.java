package io.flotilla.raftlog.raft;

import java.util.function.Predicate;

/**
 * Selects the members of a host that share one write-ahead log with group commit. The others write and sync their own
 * files. The choice can change each time a member opens.
 *
 * @param bytes the size of the shared log on disk; 0 disables it
 * @param groups evaluated whenever a member opens
 * @param exclusive whether the shared log is their only Raft log and holds their hard state. A member that has opened
 *     that way stays there
 * @param sideloadedBytesMin the size from which such a member's entries are offered to its {@link Sideloader}
 */
public record LogSharing(long bytes, Predicate<GroupId> groups, boolean exclusive, int sideloadedBytesMin) {
    /** From this size on, a second write of an entry costs more than a sync of its segment. */
    public static final int SIDELOADED_BYTES_MIN = 256 << 10;

    public static final LogSharing NONE = ofAll(0);

    public LogSharing {
        if (bytes < 0) {
            throw new IllegalArgumentException("bytes of the shared log is " + bytes + "; allowed: 0 or more");
        }
    }

    public static LogSharing ofAll(long bytes) {
        return new LogSharing(bytes, group -> true, false, SIDELOADED_BYTES_MIN);
    }

    public LogSharing exclusively(int sideloadedFrom) {
        return new LogSharing(bytes, groups, true, sideloadedFrom);
    }

    public boolean includes(GroupId group) {
        return bytes > 0 && groups.test(group);
    }
}
