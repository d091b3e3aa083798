package io.flotilla.metadata.replica;

import io.flotilla.metadata.store.Snapshot;
import io.flotilla.metadata.store.SnapshotFile;
import io.flotilla.raftlog.io.DiskFullErrors;
import io.flotilla.raftlog.raft.LogPosition;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes snapshots in the background, so that the apply thread never waits for an fsync.
 *
 * <p>Threading: {@link #write} and {@link #close} are called by one thread at a time, {@link #durable} by any.
 */
final class SnapshotWriter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotWriter.class);

    private final SnapshotFile file;
    private final ConflatedTask task = new ConflatedTask("metadata-snapshots", this::writeWaiting);
    private final AtomicReference<@Nullable Snapshot> waiting = new AtomicReference<>();
    private volatile LogPosition durable;
    private volatile @Nullable IOException failure;

    /**
     * @param durable position of the snapshot that is in the file
     */
    SnapshotWriter(SnapshotFile file, LogPosition durable) {
        this.file = file;
        this.durable = durable;
    }

    /**
     * Returns the position of the latest durable snapshot.
     *
     * @throws IOException once a write has failed for a reason other than a full disk; no further write is attempted
     */
    LogPosition durable() throws IOException {
        IOException failed = failure;
        if (failed != null) {
            throw new IOException("metadata snapshot could not be written: " + failed.getMessage(), failed);
        }
        return durable;
    }

    /** Queues a snapshot for writing, replacing any that is still queued. */
    void write(Snapshot snapshot) {
        waiting.set(snapshot);
        task.wake();
    }

    private void writeWaiting() {
        Snapshot snapshot = waiting.getAndSet(null);
        if (snapshot == null || failure != null) {
            return;
        }
        try {
            file.write(snapshot);
            durable = snapshot.position();
        } catch (IOException failed) {
            if (DiskFullErrors.isCauseOf(failed)) {
                // The previous snapshot is intact, and the next one is written from scratch.
                LOG.warn(
                        "no free space for a snapshot, the next checkpoint tries again position={}",
                        snapshot.position(),
                        failed);
            } else {
                failure = failed; // the apply thread throws it at its next checkpoint, which stops the member
            }
        }
    }

    /** Writes the queued snapshot, then stops. May be called twice. */
    @Override
    public void close() {
        task.close();
    }
}
