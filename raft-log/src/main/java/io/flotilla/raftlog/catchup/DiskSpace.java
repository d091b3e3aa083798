package io.flotilla.raftlog.catchup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The disk space that fetches and compactions may use.
 *
 * @param reserveBytes the free space that they leave; 0 or more
 */
public record DiskSpace(FreeBytes free, long reserveBytes) {
    public static final DiskSpace UNLIMITED = new DiskSpace(() -> Long.MAX_VALUE, 0);

    /** Measures the free space. Any thread may call it. */
    @FunctionalInterface
    public interface FreeBytes {
        long get() throws IOException;
    }

    public static DiskSpace of(Path directory, long reserveBytes) throws IOException {
        return new DiskSpace(Files.getFileStore(directory)::getUsableSpace, reserveBytes);
    }

    /** Returns whether so many more bytes leave the reserve free. */
    boolean fits(long bytes) throws IOException {
        return bytes <= 0 || shortfall(bytes) <= 0;
    }

    long shortfall(long bytes) throws IOException {
        return bytes + reserveBytes - free.get();
    }

    /**
     * Checks the bytes that a fetch has yet to write. A small fetch may use half of the reserve, as a follower's appends do, so that
     * a nearly full broker can still complete a quorum.
     *
     * @throws InsufficientSpace if they must not be written
     */
    void require(long bytes) throws IOException {
        if (!fits(bytes) && (bytes > reserveBytes / 4 || shortfall(bytes) > reserveBytes / 2)) {
            throw new InsufficientSpace("the fetch needs " + bytes + " bytes, but the disk has " + free.get()
                    + " bytes free and disk.reserve.bytes is " + reserveBytes
                    + "; free some space, shorten retention, or trim the partition");
        }
    }
}
