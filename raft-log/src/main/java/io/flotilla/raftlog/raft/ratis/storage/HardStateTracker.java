package io.flotilla.raftlog.raft.ratis.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a running member's {@link HardStateWatermark} up to date: a few times per second while something changes, and
 * once more after a graceful stop. It records only what is already durable, so an older watermark is still valid, and
 * only {@link #syncConfiguration} syncs the file.
 *
 * <p>What the member made durable between the last update and a crash is protected only by its checksums.
 *
 * <p>Threading: thread-safe; {@link #isBehind}, {@link #truncating} and {@link #configurationWritten} never block.
 */
public final class HardStateTracker {
    private static final Logger LOG = LoggerFactory.getLogger(HardStateTracker.class);

    private final GroupId group;
    private final Path directory;
    private final AtomicBoolean configurationWritten = new AtomicBoolean(true);
    private final AtomicBoolean failureLogged = new AtomicBoolean();
    private final FlushedPosition flushed = new FlushedPosition();

    @GuardedBy("this")
    private @Nullable HardStateWatermarkFile file;

    @GuardedBy("this")
    private boolean closed;

    @GuardedBy("this")
    private LogPosition syncedConfiguration = LogPosition.NONE;

    private volatile @Nullable RaftStorageMetadata vote;
    private volatile long flushIndex = Long.MIN_VALUE;
    private volatile HardStateWatermark written;

    /**
     * @param base see {@link HardStateWatermark}
     */
    public HardStateTracker(GroupId group, Path directory, LogPosition base) {
        this.group = group;
        this.directory = directory;
        this.written = HardStateWatermark.startingAt(base);
    }

    /** Reports that the log is about to be truncated from this index on. */
    public void truncating(long firstRemoved) {
        flushed.truncating(firstRemoved);
    }

    /** Returns whether entries up to this index may be subject to a truncation in progress. */
    public boolean mayBeTruncating(long lastIndex) {
        return flushed.mayBeTruncating(lastIndex);
    }

    public void configurationWritten() {
        configurationWritten.set(true);
    }

    /** Returns whether the watermark is out of date. Reads no file. */
    public boolean isBehind(RaftServer.Division division) {
        try {
            return division.getRaftLog().getFlushIndex() != flushIndex
                    || configurationWritten.get()
                    || flushed.isTruncated()
                    || !division.getRaftStorage()
                            .getMetadataFile()
                            .getMetadata()
                            .equals(vote);
        } catch (IOException | IllegalStateException closing) { // the watermark is updated when the member has stopped
            return false;
        }
    }

    /** Brings the watermark up to date. */
    public synchronized void update(RaftServer.Division division) {
        if (closed) {
            return;
        }
        RaftLog log = division.getRaftLog();
        try {
            long index = log.getFlushIndex();
            write(division, flushed.of(log).orElse(written.flushed()));
            flushIndex = index;
        } catch (IllegalStateException closing) {
            LOG.debug("the log closed while its hard state watermark was being updated group={}", group, closing);
        }
    }

    /**
     * Makes the checksum of the latest configuration durable, once per configuration. Call this before a purge, after
     * which the configuration file can no longer be compared with the log. A failure is only logged, because a member
     * also opens with an older watermark.
     */
    public synchronized void syncConfiguration(RaftServer.Division division) {
        update(division);
        if (closed || file == null || written.configuration().equals(syncedConfiguration)) {
            return;
        }
        syncedConfiguration = written.configuration();
        try {
            file.sync();
        } catch (IOException failure) {
            LOG.error("the hard state watermark of a member cannot be synced; check the disk group={}", group, failure);
        }
    }

    /** Reports that the member accepts no more entries. Its log is still open, and its end may not be synced. */
    public void closing(RaftServer.Division division) {
        try {
            flushed.closing(division.getRaftLog());
        } catch (IllegalStateException closing) {
            LOG.debug("the log closed before its end was known group={}", group, closing);
        }
    }

    /**
     * Reports that the member has stopped.
     *
     * @param orderly whether to record the exact end of its log
     */
    public synchronized void stopped(RaftServer.@Nullable Division division, boolean orderly) {
        if (closed) {
            return;
        }
        if (orderly && division != null) {
            write(division, flushed.ofClosed(division.getRaftLog()).orElse(written.flushed()));
        }
        closed = true;
        if (file != null) {
            try {
                file.close();
            } catch (IOException failure) {
                LOG.warn("the hard state watermark of a member was not closed cleanly group={}", group, failure);
            }
        }
    }

    @GuardedBy("this")
    private void write(RaftServer.Division division, LogPosition durable) {
        boolean newPeers = configurationWritten.getAndSet(false);
        try {
            RaftStorageMetadata now =
                    division.getRaftStorage().getMetadataFile().getMetadata();
            ConfigurationFile peers = newPeers ? peers() : null;
            if (newPeers || !now.equals(vote)) {
                // These files are replaced by a rename, which is not durable until the directory is synced.
                DurableFiles.syncDirectory(GroupDirectories.current(directory));
            }
            HardStateWatermark watermark = new HardStateWatermark(
                    now.getTerm(),
                    now.getVotedFor().toString(),
                    durable,
                    peers == null ? written.configuration() : peers.position(),
                    peers == null ? written.configurationCrc() : peers.crc(),
                    written.base());
            if (!watermark.equals(written) || file == null) {
                openedFile().write(watermark);
                written = watermark;
            }
            vote = now;
            failureLogged.set(false);
        } catch (IOException failure) {
            if (newPeers) {
                configurationWritten.set(true);
            }
            // The older watermark is still valid, and the update is retried.
            if (failureLogged.compareAndSet(false, true)) {
                LOG.error("the hard state watermark of a member cannot be written group={}", group, failure);
            }
        }
    }

    private @Nullable ConfigurationFile peers() throws IOException {
        Path configuration = GroupDirectories.configurationFile(directory);
        Optional<ConfigurationFile> peers =
                Files.exists(configuration) ? ConfigurationFile.read(configuration) : Optional.empty();
        return peers.orElse(null);
    }

    @GuardedBy("this")
    private HardStateWatermarkFile openedFile() throws IOException {
        HardStateWatermarkFile opened = file;
        if (opened == null) {
            opened = HardStateWatermarkFile.open(group, directory);
            file = opened;
        }
        return opened;
    }
}
