package io.flotilla.raftlog.io;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The reads, writes and syncs that are in progress under one directory, at most one for each thread. A disk that hangs completes no
 * operation, so only these show it. An operation reads no clock: the owner {@linkplain #advance advances} their ages.
 *
 * <p>Threading: thread-safe; one thread at a time calls {@link #advance}.
 */
public final class DiskOperations implements AutoCloseable {
    /** A working disk syncs at least 10 MB/s. The time that a large sync needs at that rate does not count. */
    private static final long SYNCED_BYTES_PER_MILLI_MIN = 10_000;

    /** One for each broker in this JVM. */
    private static final List<DiskOperations> TRACKED = new CopyOnWriteArrayList<>();

    private static final DiskOperations UNTRACKED = new DiskOperations(Path.of(""));

    private final Path directory;
    private final Set<InProgress> inProgress = ConcurrentHashMap.newKeySet();

    /** An operation that has begun. */
    public interface Operation {
        void end();
    }

    /** @param description such as "a sync of /data/wal/7" */
    public record Pending(String description, long ageMillis) {
        public static final Pending NONE = new Pending("", 0);
    }

    private DiskOperations(Path directory) {
        this.directory = directory;
    }

    /** Tracks the files that are opened under a directory from now on. The caller closes the result. */
    public static DiskOperations track(Path directory) {
        DiskOperations operations =
                new DiskOperations(directory.toAbsolutePath().normalize());
        TRACKED.add(operations);
        return operations;
    }

    /** Returns the instance that tracks a file, or one that does nothing. */
    public static DiskOperations of(Path file) {
        for (DiskOperations operations : TRACKED) {
            if (file.toAbsolutePath().normalize().startsWith(operations.directory)) {
                return operations;
            }
        }
        return UNTRACKED;
    }

    /**
     * Registers an operation. The caller ends it, also if it fails.
     *
     * @param kind such as "a sync of"
     * @param unsyncedBytes the bytes that it must transfer to the disk, if they can be many
     */
    public Operation begin(String kind, Path file, long unsyncedBytes) {
        if (this == UNTRACKED) {
            return () -> {};
        }
        InProgress operation = new InProgress(kind, file, -unsyncedBytes / SYNCED_BYTES_PER_MILLI_MIN);
        inProgress.add(operation);
        return operation;
    }

    /** Adds to the age of every operation that the previous call has seen too, and returns the oldest. */
    public Pending advance(long millis) {
        Pending oldest = Pending.NONE;
        for (InProgress operation : inProgress) {
            operation.ageMillis += operation.seen ? millis : 0;
            operation.seen = true;
            if (operation.ageMillis > oldest.ageMillis()) {
                oldest = new Pending(operation.kind + " " + operation.file, operation.ageMillis);
            }
        }
        return oldest;
    }

    @Override
    public void close() {
        TRACKED.remove(this);
    }

    private final class InProgress implements Operation {
        private final String kind;
        private final Path file;
        private long ageMillis;
        private boolean seen;

        InProgress(String kind, Path file, long ageMillis) {
            this.kind = kind;
            this.file = file;
            this.ageMillis = ageMillis;
        }

        @Override
        public void end() {
            inProgress.remove(this);
        }
    }
}
