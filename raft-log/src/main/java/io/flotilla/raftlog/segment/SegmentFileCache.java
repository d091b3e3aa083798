package io.flotilla.raftlog.segment;

import com.sun.management.UnixOperatingSystemMXBean;
import io.flotilla.raftlog.io.EvictionQueue;
import java.lang.management.ManagementFactory;

/**
 * Limits the number of open segment files in a broker. The others are opened on demand. Active segments have a limit of
 * their own, because closing one costs a sync, and reads of old segments should not cause that.
 *
 * <p>Threading: thread-safe; a read or write calls this class only when its file has to be opened.
 */
public final class SegmentFileCache {
    /** The fractions of the file descriptor limit. The rest is for connections, Raft logs and the index. */
    private static final int READING_DIVISOR = 8;

    private static final int WRITING_DIVISOR = 2;

    private static final int OPEN_MAX_MIN = 16;
    private static final int READING_MAX_MAX = 4_096;

    private final EvictionQueue reading;
    private final EvictionQueue writing;

    /** Both limits are 1 or more. */
    SegmentFileCache(int readingMax, int writingMax) {
        this.reading = new EvictionQueue(readingMax);
        this.writing = new EvictionQueue(writingMax);
    }

    /** Creates a cache whose limits follow from the process's file descriptor limit. */
    public static SegmentFileCache ofProcess() {
        long files = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
        return new SegmentFileCache(
                Math.clamp(files / READING_DIVISOR, OPEN_MAX_MIN, READING_MAX_MAX),
                Math.clamp(files / WRITING_DIVISOR, OPEN_MAX_MIN, Integer.MAX_VALUE));
    }

    /** Returns the descriptors of full segments, and those for zero-copy transfers. */
    EvictionQueue reading() {
        return reading;
    }

    /** Returns the descriptors of segments that may still be written. */
    EvictionQueue writing() {
        return writing;
    }
}
