package io.flotilla.raftlog.raft.ratis.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.background.DaemonThreads;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.RaftObserver;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ratis.files.LogFile;
import io.flotilla.raftlog.raft.ratis.files.OwnFiles;
import io.flotilla.raftlog.raft.ratis.mapping.RatisProfile;
import io.flotilla.raftlog.raft.ratis.shared.MemberLog;
import io.flotilla.raftlog.raft.ratis.shared.SharedLog;
import io.flotilla.raftlog.raft.ratis.storage.GroupDirectories;
import io.flotilla.raftlog.raft.ratis.wal.EntryLog;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages a host's shared write-ahead log and keeps it consistent with the members' directories. The log and its two
 * threads start with the first member that uses them.
 *
 * <p>Threading: thread-safe; the caller serializes the calls for one group.
 */
final class HostLog implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(HostLog.class);

    /** The shared log uses at most 1/16 of the disk. */
    private static final int DISK_PARTS = 16;

    private static final long CLOSE_SECONDS = 10;

    private final RaftSettings settings;
    private final boolean enabled;
    private final GroupDirectories directories;
    private final Path walDirectory;
    private final RaftObserver observer;
    private final ThreadPoolExecutor writer;
    private final ThreadPoolExecutor recycler;

    @GuardedBy("this")
    private Optional<SharedLog> shared = Optional.empty();

    /** @param enabled false if it only replays what an earlier process has left */
    HostLog(RaftSettings settings, boolean enabled, PeerId self, GroupDirectories directories, RaftObserver observer) {
        this.settings = settings;
        this.enabled = enabled;
        this.directories = directories;
        this.walDirectory = directories.directory().resolve("shared");
        this.observer = observer;
        this.writer = thread(self + "-raft-log");
        this.recycler = thread(self + "-raft-recycler");
    }

    static ThreadPoolExecutor thread(String name) {
        return new ThreadPoolExecutor(
                1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), DaemonThreads.named(name));
    }

    /** Replays the shared log into the members' own files after a crash, even if sharing is now disabled. */
    void recover() throws IOException {
        try {
            SharedLog.recover(
                    walDirectory,
                    directories.groups().stream().map(this::filesOf).toList());
        } catch (IOException failure) {
            throw new IOException(
                    "the shared Raft log in " + walDirectory
                            + " cannot be replayed; keep it, look after its disk and start again: "
                            + failure.getMessage(),
                    failure);
        }
    }

    OwnFiles filesOf(GroupId group) {
        return new OwnFiles(
                group,
                GroupDirectories.current(directories.of(group)),
                settings.log().segmentBytes(),
                RatisProfile.appendBytesMax(settings));
    }

    /** Returns whether a member that opens now uses the shared log. */
    boolean isFor(GroupId group) {
        return enabled && settings.log().sharing().includes(group);
    }

    /** Opens a member's log; see {@link SharedLog#open}. */
    MemberLog open(GroupId group, long stateIndex, Consumer<LogEntryProto> reader, EntryLog.Owner owner)
            throws IOException {
        return getOrCreate().open(group, filesOf(group), stateIndex, reader, owner);
    }

    private synchronized SharedLog getOrCreate() throws IOException {
        if (shared.isEmpty()) {
            writer.prestartCoreThread();
            recycler.prestartCoreThread();
            shared = Optional.of(new SharedLog(
                    walDirectory,
                    bytesOf(settings),
                    RatisProfile.appendBytesMax(settings),
                    new SharedLog.Threads(writer, recycler),
                    observer::logFlushed));
        }
        return shared.orElseThrow();
    }

    /** Returns the size of a host's write-ahead log. */
    static long bytesOf(RaftSettings settings) throws IOException {
        return Math.min(
                settings.log().sharing().bytes(),
                Files.getFileStore(settings.directory()).getTotalSpace() / DISK_PARTS);
    }

    private synchronized Optional<SharedLog> shared() {
        return shared;
    }

    /** Describes a member's log by the files that hold it, the oldest first. */
    List<LogFile> partsOf(GroupId group) throws IOException {
        Optional<MemberLog> log = shared().flatMap(all -> all.of(group));
        return log.isPresent() ? log.get().parts() : LogFile.in(GroupDirectories.current(directories.of(group)));
    }

    /** Returns the index at which a member's log begins, 0 if it is empty. */
    long startOf(GroupId group) throws IOException {
        Optional<MemberLog> log = shared().flatMap(all -> all.of(group));
        return log.isPresent()
                ? Math.max(0, log.get().firstIndex())
                : partsOf(group).stream().mapToLong(LogFile::first).min().orElse(0);
    }

    /** Moves the whole log of a stopped member into its own files. */
    void settle(GroupId group) throws IOException {
        Optional<SharedLog> log = shared();
        if (log.isPresent()) {
            log.get().settle(group);
        }
    }

    /** Detaches a member whose directory is about to be moved aside, and moves its entries there if possible. */
    void setAside(GroupId group) {
        try {
            settle(group);
        } catch (IOException failure) {
            LOG.warn("the Raft files that are put aside lack their last entries group={}", group, failure);
            abandon(group);
        }
    }

    /** Detaches a member whose directory is about to be deleted. */
    void abandon(GroupId group) {
        shared().ifPresent(log -> log.abandon(group));
    }

    @Override
    public void close() throws IOException {
        stop(writer);
        stop(recycler);
        Optional<SharedLog> log = shared();
        if (log.isPresent() && !(writer.isTerminated() && recycler.isTerminated())) {
            throw new IOException(
                    "the disk of " + walDirectory + " does not answer; the next start replays what is there");
        }
        if (log.isPresent()) {
            log.get().close();
        }
    }

    /** Waits for the queued work, unless the disk hangs. */
    private static void stop(ThreadPoolExecutor thread) {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                thread.shutdownNow();
            }
        } catch (InterruptedException interrupted) {
            thread.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
