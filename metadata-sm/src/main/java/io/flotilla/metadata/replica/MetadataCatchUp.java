package io.flotilla.metadata.replica;

import io.flotilla.metadata.store.Snapshot;
import io.flotilla.metadata.store.SnapshotFile;
import io.flotilla.raftlog.raft.CatchUp;
import io.flotilla.raftlog.raft.DivergedMember;
import io.flotilla.raftlog.raft.LogPosition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The InstallSnapshot path of the metadata: a lagging voter fetches the snapshot of another voter.
 *
 * <p>Threading: see {@link CatchUp}; fetches run on this object's own thread.
 */
final class MetadataCatchUp implements CatchUp {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataCatchUp.class);

    /** Installs a fetched snapshot. */
    interface Installer {
        /** Installs the fetched snapshot if it is newer, and returns the position of the snapshot then in use. */
        LogPosition install() throws IOException;

        /** Returns the state in use. */
        Snapshot current();

        /** Returns the position of the snapshot in use if it was fetched, and otherwise NONE. */
        LogPosition fetchedPosition();
    }

    private final Path directory;
    private final String clusterId;
    private final SnapshotSource source;
    private final Installer state;
    private final ThreadPoolExecutor thread;

    MetadataCatchUp(Path directory, String clusterId, SnapshotSource source, Installer state) {
        this.directory = directory;
        this.clusterId = clusterId;
        this.source = source;
        this.state = state;
        this.thread = new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(1), task -> {
            Thread worker = new Thread(task, "metadata-catch-up");
            worker.setDaemon(true);
            return worker;
        });
        this.thread.allowCoreThreadTimeOut(true);
    }

    @Override
    public CompletableFuture<LogPosition> fetch(long minIndex) {
        CompletableFuture<LogPosition> result = new CompletableFuture<>();
        try {
            thread.execute(() -> {
                try {
                    result.complete(fetchNow(minIndex));
                } catch (Throwable failure) { // the caller retries, but only after this future completes
                    LOG.warn("the metadata could not be fetched minIndex={}: {}", minIndex, failure.toString());
                    result.completeExceptionally(failure);
                }
            });
        } catch (RejectedExecutionException busy) {
            result.completeExceptionally(busy);
        }
        return result;
    }

    private LogPosition fetchNow(long minIndex) throws IOException {
        Snapshot snapshot = SnapshotFile.decode(source.read(minIndex));
        LogPosition position = snapshot.position();
        if (position.index() < minIndex || !snapshot.image().clusterId().equals(clusterId)) {
            throw new IOException("the metadata offered is that of cluster "
                    + snapshot.image().clusterId() + " at index " + position.index() + ", but " + clusterId + " at "
                    + minIndex + " was requested");
        }
        Snapshot own = state.current();
        if (position.index() >= own.position().index()
                && snapshot.image().version() < own.image().version()) {
            throw new DivergedMember(
                    "its group",
                    "it has version " + own.image().version() + " of the metadata, but the later snapshot at index "
                            + position.index() + " has version "
                            + snapshot.image().version());
        }
        SnapshotFile.in(directory)
                .writeFetched(
                        new Snapshot(position, snapshot.image(), snapshot.groups(), snapshot.transactions(), true));
        LOG.info("fetched the {} index={}", snapshot.image(), position.index());
        return position;
    }

    @Override
    public LogPosition install() throws IOException {
        return state.install();
    }

    @Override
    public LogPosition fetchedPosition() {
        return state.fetchedPosition();
    }

    void close() {
        thread.shutdown(); // a running fetch is bounded and harmless
    }
}
