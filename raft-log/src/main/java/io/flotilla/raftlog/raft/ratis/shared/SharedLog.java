package io.flotilla.raftlog.raft.ratis.shared;

import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.ratis.files.OwnFiles;
import io.flotilla.raftlog.raft.ratis.wal.EntryLog;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * The write-ahead log that the members of a host share.
 *
 * <p>Threading: thread-safe; the caller serializes the calls for one group.
 */
public final class SharedLog implements Closeable {
    private static final int FILES_MIN = 16;
    private static final int FILE_BYTES_MAX = 32 << 20;

    private final Path directory;
    private final FileRing ring;
    private final LogWriter writer;
    private final SecureRandom incarnations = new SecureRandom();
    private final Map<GroupId, MemberLog> logs = new ConcurrentHashMap<>();

    /**
     * The log's executors.
     *
     * @param writer must not refuse a task while the log is open
     * @param recycler runs one task at a time
     */
    public record Threads(Executor writer, Executor recycler) {}

    /**
     * Creates an empty log in a directory on which {@link #recover} has run. The caller closes it.
     *
     * @param bytes the maximum total size of its files, raised if necessary to hold 32 of the largest entries
     * @param syncNanos receives the duration of each write and its sync
     */
    public SharedLog(Path directory, long bytes, int entryBytesMax, Threads threads, LongConsumer syncNanos) {
        int writeBytesMax = Records.padded(Records.WRITE_HEADER_BYTES + 2 * (Records.HEADER_BYTES + entryBytesMax));
        int fileBytes = Math.max(writeBytesMax, Records.padded((int) Math.min(FILE_BYTES_MAX, bytes / FILES_MIN)));
        this.directory = directory;
        this.ring = new FileRing(directory, Math.toIntExact(Math.max(FILES_MIN, bytes / fileBytes)));
        BackgroundTask recycling = new BackgroundTask(
                "freeing files of the shared Raft log in " + directory, new Recycler(ring, logs.values())::run);
        this.writer = new LogWriter(
                ring, fileBytes, writeBytesMax, threads.writer(), () -> recycling.queue(threads.recycler()), syncNanos);
    }

    /** Replays the log that a crash has left into the members' own files. No member may be open. */
    public static void recover(Path directory, List<OwnFiles> members) throws IOException {
        Replay.run(directory, members);
    }

    /** @throws DamagedMember if entries of a closed member were in the shared log and did not come into its own files */
    public static void requireSettled(GroupId group, Path ownDirectory) throws IOException {
        if (SharingMark.isLostIn(ownDirectory) || SharingMark.in(ownDirectory).isPresent()) {
            throw new DamagedMember(
                    "entries of group " + group + " were lost from the shared Raft log, and this member may have"
                            + " acknowledged them. It stays closed, since it could vote for a history without them");
        }
    }

    /**
     * Opens the log of a member whose own files are sound. {@link #settle} or {@link #abandon} follows, also after a failure.
     *
     * @param stateIndex up to which the member's state holds all entries, -1 for none
     * @param reader     sees every entry that is there
     */
    public MemberLog open(
            GroupId group, OwnFiles files, long stateIndex, Consumer<LogEntryProto> reader, EntryLog.Owner owner)
            throws IOException {
        synchronized (this) {
            DurableFiles.createDirectory(directory);
        }
        SharingMark mark = new SharingMark(files.directory(), incarnations.nextLong());
        MemberLog log = new MemberLog(mark, files, writer, owner);
        log.load(stateIndex, reader);
        if (logs.putIfAbsent(group, log) != null) {
            throw new IllegalStateException("the log of group " + group + " is open already");
        }
        mark.put();
        return log;
    }

    /** Returns the log of a member that has not been settled. */
    public Optional<MemberLog> of(GroupId group) {
        return Optional.ofNullable(logs.get(group));
    }

    /** Closes a member's log, if it has one here, and completes its own files. After a failure nothing is lost: call it again. */
    public void settle(GroupId group) throws IOException {
        MemberLog log = logs.get(group);
        if (log != null) {
            log.settle();
            logs.remove(group);
        }
    }

    /** Discards the entries of a member whose directory is about to be deleted. */
    public void abandon(GroupId group) {
        of(group).ifPresent(MemberLog::abandon);
        logs.remove(group);
    }

    /** Settles all members and deletes the files. After a failure they stay for {@link #recover}. The threads must have ended. */
    @Override
    public void close() throws IOException {
        try (ring) {
            for (GroupId group : logs.keySet()) {
                settle(group);
            }
        }
        DurableFiles.deleteDirectory(directory);
    }
}
