package io.flotilla.raftlog.raft.ratis.shared;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.io.DurableFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The bounded ring of files that make up the shared write-ahead log. A freed file is reused under a new name, because
 * syncing already allocated blocks is cheaper.
 *
 * <p>Threading: one thread adds files and another frees them.
 */
final class FileRing implements Closeable {
    private final Path directory;
    private final int filesMax;
    private final SecureRandom salts = new SecureRandom();
    private long nextNumber;

    @GuardedBy("this")
    private final Deque<SharedFile> inUse = new ArrayDeque<>();

    @GuardedBy("this")
    private final Deque<Path> spare = new ArrayDeque<>();

    @GuardedBy("this")
    private @Nullable IOException freeFailure;

    FileRing(Path directory, int filesMax) {
        this.directory = directory;
        this.filesMax = filesMax;
    }

    int filesMax() {
        return filesMax;
    }

    /** Returns the files that may hold entries, the oldest first. */
    synchronized List<SharedFile> inUse() {
        return List.copyOf(inUse);
    }

    /**
     * Begins the next file, and waits for one to be freed if all are in use.
     *
     * @throws IOException also if the oldest file cannot be freed
     */
    SharedFile add() throws IOException, InterruptedException {
        Path used = awaitFreeFile();
        Path path = directory.resolve(SharedFile.name(nextNumber++, salts.nextInt()));
        if (used != null) {
            Files.move(used, path, StandardCopyOption.ATOMIC_MOVE);
        }
        SharedFile file = SharedFile.open(path);
        synchronized (this) {
            inUse.add(file);
        }
        DurableFiles.syncDirectory(directory);
        return file;
    }

    private synchronized @Nullable Path awaitFreeFile() throws IOException, InterruptedException {
        while (inUse.size() >= filesMax) {
            if (freeFailure != null) {
                throw new IOException(
                        "the shared Raft log in " + directory
                                + " is full, and its oldest file cannot be freed; look after its disk: "
                                + freeFailure.getMessage(),
                        freeFailure);
            }
            wait();
        }
        return spare.poll();
    }

    /** Frees the oldest file, which no member needs. The rename is durable before the next file is freed. */
    void free(SharedFile oldest) throws IOException {
        Path freed = directory.resolve("spare_" + oldest.number());
        oldest.close();
        if (Files.exists(oldest.path())) { // otherwise an earlier attempt has renamed it
            Files.move(oldest.path(), freed, StandardCopyOption.ATOMIC_MOVE);
        }
        DurableFiles.syncDirectory(directory);
        boolean usable = Files.exists(freed);
        synchronized (this) {
            inUse.remove(oldest);
            if (usable) {
                spare.add(freed);
            }
            freeFailure = null;
            notifyAll();
        }
    }

    /** Reports that the oldest file cannot be freed, so that the writer fails instead of waiting. */
    synchronized void stuck(IOException reason) {
        freeFailure = reason;
        notifyAll();
    }

    @Override
    public void close() throws IOException {
        for (SharedFile file : inUse()) {
            file.close();
        }
    }
}
