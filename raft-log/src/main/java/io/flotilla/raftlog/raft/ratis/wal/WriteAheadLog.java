package io.flotilla.raftlog.raft.ratis.wal;

import io.flotilla.raftlog.io.DiskFullErrors;
import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.Sideloader;
import io.flotilla.raftlog.raft.ratis.wal.WalRecord.Action;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entries and the hard state of all members of a host. Methods that change a member return when that is durable.
 *
 * <p>Threading: thread-safe; the caller serializes creating, opening and removing one group's member.
 */
public final class WriteAheadLog implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(WriteAheadLog.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    /**
     * @param bytes the size of all files together, raised if necessary to hold 32 of the largest entries
     * @param sideloadedBytesMin the size from which an entry is offered to its member's sideloader
     * @param purgedBytesMin a member keeps fewer bytes than this while there is space, although it may purge them
     * @param writer runs the one task that writes; must not reject it while the log is open
     * @param sideloaders runs the members' tasks that write large entries, which block
     * @param syncNanos receives the duration of each write and its sync
     */
    public record Settings(
            long bytes,
            int entryBytesMax,
            int sideloadedBytesMin,
            int purgedBytesMin,
            Executor writer,
            Executor sideloaders,
            LongSupplier nanoTime,
            LongConsumer syncNanos) {}

    private final Settings settings;
    private final Geometry geometry;
    private final WalFiles files;
    private final Members members;
    private final WalWriter writer;

    private WriteAheadLog(
            Settings settings, ManifestFiles manifests, Manifest manifest, WalFiles files, WatermarkFile watermark)
            throws IOException {
        this.settings = settings;
        this.geometry = Geometry.of(settings.bytes(), settings.entryBytesMax());
        this.files = files;
        this.members = new Members(manifest);
        Recovery.End end = Recovery.run(manifest, files, members, watermark.read());
        RoundWriter rounds = new RoundWriter(files, manifests, members, geometry, manifest, end, settings.syncNanos());
        SpaceAllocator space = new SpaceAllocator(files, members, rounds, geometry, settings.nanoTime());
        this.writer = new WalWriter(files, rounds, space, watermark, settings);
    }

    /**
     * Recovers the log in a directory, which needs no free space, or creates an empty one. A log that has lost both
     * copies of its manifest is moved aside. The caller closes the result.
     */
    public static WriteAheadLog open(Path directory, Settings settings) throws IOException {
        if (!Files.exists(directory)) {
            create(directory);
        }
        ManifestFiles manifests = new ManifestFiles(directory);
        Optional<Manifest> manifest = manifests.recover();
        if (manifest.isEmpty()) {
            replace(directory);
            manifest = manifests.recover();
        }
        WalFiles files = WalFiles.open(directory, manifest.orElseThrow().firstFile());
        try {
            return new WriteAheadLog(settings, manifests, manifest.orElseThrow(), files, new WatermarkFile(directory));
        } catch (Throwable failure) {
            files.close();
            throw failure;
        }
    }

    private static void create(Path directory) throws IOException {
        Path unfinished = directory.resolveSibling(directory.getFileName() + ".new");
        DurableFiles.deleteDirectory(unfinished);
        DurableFiles.createDirectory(unfinished);
        new ManifestFiles(unfinished).write(Manifest.empty(new SecureRandom().nextInt()));
        DurableFiles.rename(unfinished, directory);
    }

    private static void replace(Path directory) throws IOException {
        Path damaged = directory.resolveSibling(
                String.format(Locale.ROOT, "%s.damaged-%08x", directory.getFileName(), new SecureRandom().nextInt()));
        LOG.error(
                "both copies of the manifest in {} are damaged, so all its members must rejoin their groups. The files"
                        + " are moved to {}; delete them when the replicas are repaired",
                directory,
                damaged);
        DurableFiles.rename(directory, damaged);
        create(directory);
    }

    public List<HardState> hardStates() {
        return members.all().stream().map(MemberState::hardState).toList();
    }

    public Optional<HardState> hardState(GroupId group) {
        return members.of(group).map(MemberState::hardState);
    }

    /** Returns the index from which all of a member's entries can be read; 0 if there is no such member. */
    public long firstReadable(GroupId group) {
        return members.of(group).map(MemberState::firstReadable).orElse(0L);
    }

    /** Returns the index after a member's last entry; {@link Long#MAX_VALUE} if the member is missing or may have lost entries. */
    public long endOf(GroupId group) {
        return members.of(group)
                .filter(member -> !member.isDamaged())
                .map(MemberState::end)
                .orElse(Long.MAX_VALUE);
    }

    /** Returns how many bytes of uncommitted entries the log is meant to hold. */
    public long uncommittedBytesMax() {
        return geometry.uncommittedBytesMax();
    }

    /** @throws DamagedMember if records of the member may have been lost without a trace */
    public void requireIntact(GroupId group) throws IOException {
        if (member(group).isDamaged()) {
            throw new DamagedMember("records of group " + group + " may have been lost from the write-ahead log. This"
                    + " member stays closed, since it could vote twice or for a history without acknowledged entries");
        }
    }

    private MemberState member(GroupId group) throws IOException {
        return members.of(group).orElseThrow(() -> new IOException("the write-ahead log has no group " + group));
    }

    /** Creates a member whose empty log follows a position, in place of any other member of its group. */
    public void create(HardState state, LogPosition previous) throws IOException {
        members.of(state.group()).ifPresent(WriteAheadLog::closeLog);
        write(WalRecord.of(Action.CREATE, members.newNumber(), previous.term(), previous.index(), state));
    }

    /** Changes a member's hard state. Concurrent changes apply one after the other. */
    public void update(GroupId group, UnaryOperator<HardState> change) throws IOException {
        MemberState member = member(group);
        synchronized (member.updateLock) {
            HardState changed = change.apply(member.hardState());
            if (!changed.equals(member.hardState())) {
                write(WalRecord.of(Action.STATE, member.number, 0, 0, changed));
            }
        }
    }

    /**
     * Removes a member, if there is one. On a full disk, which deleting may be meant to relieve, that is durable only
     * with the next manifest.
     */
    public void remove(GroupId group) throws IOException {
        Optional<MemberState> member = members.of(group);
        if (member.isEmpty()) {
            return;
        }
        closeLog(member.get());
        try {
            write(WalRecord.of(Action.REMOVE, member.get().number, 0, 0, null));
        } catch (IOException failure) {
            if (!DiskFullErrors.isCauseOf(failure)) {
                throw failure;
            }
            members.remove(member.get());
        }
    }

    private void write(WalRecord record) throws IOException {
        Write write = new Write(null, record);
        writer.submit(write);
        write.await();
    }

    /** Opens a member's log, after closing its previous one. The caller closes it. */
    public MemberLog open(GroupId group, Optional<Sideloader> sideloader) throws IOException {
        MemberState member = member(group);
        MemberLog before = member.log;
        if (before != null) {
            before.close();
            before.awaitWrites();
        }
        MemberLog log = new MemberLog(member, writer, files, settings, sideloader);
        member.log = log;
        return log;
    }

    private static void closeLog(MemberState member) {
        MemberLog log = member.log;
        if (log != null) {
            log.close();
        }
    }

    /** Runs the periodic work in the background. Call it a few times per second. */
    public void poll() {
        writer.poll();
    }

    /** Finishes the queued writes and saves the manifest, which needs no free space. */
    @Override
    public void close() throws IOException {
        members.all().forEach(WriteAheadLog::closeLog);
        try (files) {
            writer.close()
                    .copy()
                    .orTimeout(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException late) {
            throw new IOException("the disk of the write-ahead log does not respond; the next start replays it", late);
        }
    }
}
