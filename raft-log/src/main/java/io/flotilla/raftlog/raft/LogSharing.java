package io.flotilla.raftlog.raft;

import java.util.function.Predicate;

/**
 * Selects the members of a host that keep their log and hard state in its write-ahead log. The others write and sync
 * their own files. A member that has opened in the write-ahead log stays there.
 *
 * @param bytes the size of the write-ahead log on disk; 0 selects no member
 * @param groups evaluated whenever a member with its own files opens
 * @param sideloadedBytesMin the size from which an entry is offered to its member's {@link Sideloader}
 */
public record LogSharing(long bytes, Predicate<GroupId> groups, int sideloadedBytesMin) {
    /** From this size on, a second write of an entry costs more than a sync of its segment. */
    public static final int SIDELOADED_BYTES_MIN = 384 << 10;

    public static final LogSharing NONE = ofAll(0);

    public LogSharing {
        if (bytes < 0) {
            throw new IllegalArgumentException("bytes of the write-ahead log is " + bytes + "; allowed: 0 or more");
        }
    }

    public static LogSharing ofAll(long bytes) {
        return new LogSharing(bytes, group -> true, SIDELOADED_BYTES_MIN);
    }

    public LogSharing sideloadingFrom(int entryBytes) {
        return new LogSharing(bytes, groups, entryBytes);
    }

    public boolean includes(GroupId group) {
        return bytes > 0 && groups.test(group);
    }
}
