package io.flotilla.raftlog.segment;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Limits the number of open segment files in a broker. Apart from the files being written, {@code openMax} stay open,
 * or more while more are in use. The others are opened on demand.
 *
 * <p>Threading: thread-safe; a read calls this class only when its file has to be opened.
 */
public final class SegmentFileCache {
    /**
     * Segments get this fraction of the file descriptor limit; the rest is for connections, Raft logs and the index.
     */
    private static final int SHARE_DIVISOR = 8;

    private static final int OPEN_MAX_MIN = 16;
    private static final int OPEN_MAX_MAX = 4_096;

    private final int openMax;

    /** In eviction order: the least recently opened or checked first. */
    @GuardedBy("this")
    private final Set<SegmentFile> open = new LinkedHashSet<>();

    /** @param openMax 1 or more */
    SegmentFileCache(int openMax) {
        this.openMax = openMax;
    }

    /** Creates a cache whose limit is an eighth of the process's file descriptor limit, from 16 to 4096. */
    public static SegmentFileCache ofProcess() {
        long files = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
        return new SegmentFileCache((int) Math.max(OPEN_MAX_MIN, Math.min(OPEN_MAX_MAX, files / SHARE_DIVISOR)));
    }

    /** Registers an open file that may be closed when it is idle, and evicts others if there are too many. */
    synchronized void opened(SegmentFile file) {
        open.add(file);
        // Second-chance eviction: a file that was used since its last check is skipped once, so each is checked at most
        // twice.
        for (int checks = 2 * open.size(); checks > 0 && open.size() > openMax; checks--) {
            SegmentFile oldest = open.iterator().next();
            open.remove(oldest);
            if (!oldest.closeIfIdle()) {
                open.add(oldest);
            }
        }
    }

    /** Removes a file from the cache without closing it. */
    synchronized void forget(SegmentFile file) {
        open.remove(file);
    }
}
