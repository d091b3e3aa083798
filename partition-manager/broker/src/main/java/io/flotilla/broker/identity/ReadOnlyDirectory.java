package io.flotilla.broker.identity;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The data directory of a stopped broker, which may be mounted read-only. No broker can start on it until this is closed. */
public final class ReadOnlyDirectory implements Closeable {
    private final Path path;
    private final Closeable lock;

    private ReadOnlyDirectory(Path path, Closeable lock) {
        this.path = path;
        this.lock = lock;
    }

    /** @throws IOException if a broker is using the directory */
    public static ReadOnlyDirectory open(Path path) throws IOException {
        Path lockFile = path.resolve(DataDirectory.LOCK_FILE);
        if (Files.notExists(lockFile)) { // a copy may lack it
            return new ReadOnlyDirectory(path, () -> {});
        }
        FileChannel channel = FileChannel.open(lockFile);
        try {
            if (!tryShare(channel)) {
                throw new IOException("data directory " + path + " is in use; stop its broker");
            }
            return new ReadOnlyDirectory(path, channel);
        } catch (Throwable failure) {
            channel.close();
            throw failure;
        }
    }

    private static boolean tryShare(FileChannel channel) throws IOException {
        try {
            return channel.tryLock(0, Long.MAX_VALUE, true) != null;
        } catch (OverlappingFileLockException heldInThisProcess) {
            return false;
        }
    }

    public Path path() {
        return path;
    }

    /**
     * Returns the broker's cluster, unless both copies of its identity are damaged.
     *
     * @throws IOException if a later release wrote the directory
     */
    public Optional<Membership> membership() throws IOException {
        Optional<Identity> first = DataDirectory.read(path.resolve(DataDirectory.META_FILE));
        return (first.isPresent() ? first : DataDirectory.read(path.resolve(DataDirectory.META_COPY)))
                .flatMap(Identity::membership);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
