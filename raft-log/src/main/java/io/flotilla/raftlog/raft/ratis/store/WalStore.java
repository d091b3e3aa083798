package io.flotilla.raftlog.raft.ratis.store;

import io.flotilla.raftlog.background.DaemonThreads;
import io.flotilla.raftlog.io.DiskFullErrors;
import io.flotilla.raftlog.raft.CatchUp;
import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.RaftObserver;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.ratis.legacy.StoredMember;
import io.flotilla.raftlog.raft.ratis.mapping.RatisProfile;
import io.flotilla.raftlog.raft.ratis.storage.InitialConfiguration;
import io.flotilla.raftlog.raft.ratis.wal.HardState;
import io.flotilla.raftlog.raft.ratis.wal.HardState.Mark;
import io.flotilla.raftlog.raft.ratis.wal.MemberLog;
import io.flotilla.raftlog.raft.ratis.wal.WriteAheadLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps members entirely in the host's write-ahead log. */
final class WalStore implements GroupStore {
    static final String DIRECTORY = "wal";

    private static final Logger LOG = LoggerFactory.getLogger(WalStore.class);

    /** The log uses at most 1/16 of the disk. */
    private static final int DISK_PARTS = 16;

    /** Each waits for the sync of one segment. On the members' pool, that would delay the tasks behind it. */
    private static final int SIDELOADERS_MAX = 16;

    private final RaftSettings settings;
    private final ThreadPoolExecutor writer;

    /** Its queue holds each member at most once. */
    private final ThreadPoolExecutor sideloaders;

    private final RaftObserver observer;
    private final AtomicLong importedBytes = new AtomicLong();
    private volatile @Nullable WriteAheadLog opened;

    WalStore(RaftSettings settings, PeerId self, RaftObserver observer) {
        this.settings = settings;
        this.writer = new ThreadPoolExecutor(
                1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), DaemonThreads.named(self + "-raft-log"));
        this.sideloaders = DaemonThreads.pool(SIDELOADERS_MAX, DaemonThreads.named(self + "-raft-sideload"));
        this.observer = observer;
    }

    private WriteAheadLog.Settings walSettings() throws IOException {
        long diskBytes = Files.getFileStore(settings.directory()).getTotalSpace();
        return new WriteAheadLog.Settings(
                Math.min(settings.log().sharing().bytes(), diskBytes / DISK_PARTS),
                RatisProfile.appendBytesMax(settings),
                settings.log().sharing().sideloadedBytesMin(),
                settings.log().segmentBytes(),
                writer,
                sideloaders,
                System::nanoTime,
                observer::logFlushed);
    }

    static Path directoryOf(RaftSettings settings) {
        return settings.directory().resolve(DIRECTORY);
    }

    /** Returns whether a group's member belongs here if it is created now. */
    boolean isFor(GroupId id) {
        return settings.log().sharing().includes(id);
    }

    @Override
    public List<GroupId> recover() throws IOException {
        writer.prestartCoreThread();
        try {
            opened = WriteAheadLog.open(directoryOf(settings), walSettings());
        } catch (IOException failure) {
            throw new IOException(
                    "the write-ahead log in " + directoryOf(settings)
                            + " cannot be opened; keep it, check its disk and start again: " + failure.getMessage(),
                    failure);
        }
        return wal().hardStates().stream()
                .map(HardState::group)
                .filter(this::exists)
                .toList();
    }

    private WriteAheadLog wal() {
        WriteAheadLog wal = opened;
        if (wal == null) {
            throw new IllegalStateException("the host has not started");
        }
        return wal;
    }

    /** Returns whether the group has a member, even a quarantined one. */
    boolean has(GroupId id) {
        return wal().hardState(id).isPresent();
    }

    private boolean isMarked(GroupId id, Mark mark) {
        return wal().hardState(id).filter(state -> state.has(mark)).isPresent();
    }

    private void mark(GroupId id, Mark mark, boolean set) throws IOException {
        wal().update(id, state -> state.with(mark, set));
    }

    @Override
    public boolean exists(GroupId id) {
        return has(id) && !isMarked(id, Mark.QUARANTINED);
    }

    @Override
    public Path placeOf(GroupId id) {
        return directoryOf(settings);
    }

    @Override
    public boolean deleteIfUnfinished(GroupId id) {
        return false;
    }

    @Override
    public void discardUnknown(GroupId id) throws IOException {
        if (isMarked(id, Mark.REMOVING)) {
            delete(id);
            LOG.info("finished the interrupted removal of a group group={}", id);
        } else {
            mark(id, Mark.QUARANTINED, true);
            LOG.error("unknown group, its member stays closed in the write-ahead log group={}", id);
        }
    }

    @Override
    public void requireTrusted(GroupId id) throws IOException {
        if (isRejoining(id)) {
            throw new DamagedMember("the member of group " + id + " was rejoining when it stopped, and it is not known"
                    + " whether it is a voter again. It stays closed until it rejoins again");
        }
        if (isMarked(id, Mark.QUARANTINED)) {
            throw new DamagedMember("group " + id + " had a member here whose state machine was lost. A new one could"
                    + " vote against what that one acknowledged, so it must rejoin its group");
        }
    }

    @Override
    public MemberStorage openNew(GroupId id, ReplicatedState state, List<Peer> peers) throws IOException {
        LogPosition durable = state.open();
        if (!durable.isNone()) {
            throw new DamagedMember("group " + id + " has a state durable up to index " + durable.index()
                    + " but no Raft log: its member would vote with no memory of what it acknowledged");
        }
        wal().create(HardState.initial(id).withConfiguration(InitialConfiguration.entryOf(peers)), durable);
        return storage(id, state, wal().open(id, state.sideloader()), durable);
    }

    @Override
    public MemberStorage openExisting(GroupId id, ReplicatedState state) throws IOException {
        requireTrusted(id);
        wal().requireIntact(id);
        mark(id, Mark.REMOVING, false);
        MemberLog log = wal().open(id, state.sideloader());
        LogPosition durable = state.open();
        LogPosition fetched = fetchedPosition(state); // also if it is not needed, so that its damage is reported
        if (durable.index() >= Math.max(0, log.firstIndex()) && !log.has(durable)) {
            requireFetched(id, fetched, durable);
            log.skipTo(durable);
            log.sync();
        }
        log.continueFrom(durable);
        return storage(id, state, log, durable);
    }

    private static LogPosition fetchedPosition(ReplicatedState state) throws IOException {
        Optional<CatchUp> catchUp = state.catchUp();
        return catchUp.isPresent() ? catchUp.get().fetchedPosition() : LogPosition.NONE;
    }

    /** An entry is applied only after it is durable here, so only a snapshot can be ahead of the log. */
    private static void requireFetched(GroupId id, LogPosition fetched, LogPosition durable) throws IOException {
        if (!fetched.equals(durable)) {
            throw new DamagedMember("the Raft log of group " + id + " lacks entry " + durable.index() + " of term "
                    + durable.term() + ", up to which its state is durable: entries were lost, or the files do not"
                    + " belong together. This member stays closed, since it could vote for a history without"
                    + " acknowledged entries");
        }
    }

    private MemberStorage storage(GroupId id, ReplicatedState state, MemberLog log, LogPosition durable) {
        return new WalStorage(
                wal(),
                wal().hardState(id).orElseThrow(),
                log,
                durable,
                state.catchUp().isPresent());
    }

    /**
     * Copies a member into the log, in place of any other of its group. Returns false if its entries would fill too
     * much of the log; they count as uncommitted until the group has a leader.
     */
    boolean copyIn(GroupId id, StoredMember member) throws IOException {
        if (importedBytes.addAndGet(member.bytes()) > wal().uncommittedBytesMax()) {
            importedBytes.addAndGet(-member.bytes());
            return false;
        }
        member.copyTo(wal(), id);
        return true;
    }

    /** Opens a member that {@link #copyIn} has created, and whose state machine is open. */
    MemberStorage openImported(GroupId id, ReplicatedState state, LogPosition durable) throws IOException {
        return storage(id, state, wal().open(id, state.sideloader()), durable);
    }

    @Override
    public void beginRejoin(GroupId id) throws IOException {
        wal().create(HardState.initial(id).with(Mark.REJOINING, true), LogPosition.NONE);
    }

    @Override
    public MemberStorage openRejoining(GroupId id, ReplicatedState state) throws IOException {
        MemberLog log = wal().open(id, state.sideloader());
        LogPosition durable = state.open();
        log.skipTo(durable);
        log.sync();
        return storage(id, state, log, durable);
    }

    @Override
    public boolean isRejoining(GroupId id) {
        return isMarked(id, Mark.REJOINING);
    }

    @Override
    public void endRejoin(GroupId id) throws IOException {
        mark(id, Mark.REJOINING, false);
    }

    /** Does nothing: the member reopens from the rounds that were synced. */
    @Override
    public void logFailed(GroupId id, IOException failure) {}

    @Override
    public long logStart(GroupId id) {
        return wal().firstReadable(id);
    }

    @Override
    public long logEnd(GroupId id) {
        return wal().endOf(id);
    }

    @Override
    public Optional<ByteBuffer> configuration(GroupId id) {
        return wal().hardState(id)
                .map(HardState::configuration)
                .filter(LogEntryProto::hasConfigurationEntry)
                .map(entry -> ByteBuffer.wrap(entry.toByteArray()));
    }

    @Override
    public void adoptConfiguration(GroupId id, ByteBuffer configuration, long snapshotIndex) throws IOException {
        LogEntryProto offered = LogEntryProto.parseFrom(configuration.duplicate());
        LogEntryProto own = wal().hardState(id).map(HardState::configuration).orElse(offered);
        if (own.getIndex() >= offered.getIndex()
                || WalStorage.isSame(own.getConfigurationEntry(), offered.getConfigurationEntry())) {
            return;
        }
        if (offered.getIndex() > snapshotIndex) {
            throw new IOException("the voters of group " + id + " changed at index " + offered.getIndex()
                    + ", after the offered checkpoint at " + snapshotIndex + "; the fetch waits for the next one");
        }
        wal().update(id, state -> state.withConfiguration(offered));
        LOG.info("stored the configuration of a snapshot group={} index={}", id, offered.getIndex());
    }

    @Override
    public void inherit(GroupId lost, GroupId successor, Peer self, Supplier<ReplicatedState> states, long termMin)
            throws IOException {
        if (!exists(successor)) {
            new WalQuorumLossRecovery(wal()).recover(lost, successor, self, states, termMin);
        }
        delete(lost);
    }

    @Override
    public void retire(GroupId id) throws IOException {
        delete(id);
    }

    /** A full disk does not prevent the deletion. At worst a crash then leaves the member in the quarantine. */
    @Override
    public void announceRemoval(GroupId id) throws IOException {
        try {
            if (has(id)) {
                mark(id, Mark.REMOVING, true);
            }
        } catch (IOException failure) {
            if (!DiskFullErrors.isCauseOf(failure)) {
                throw failure;
            }
        }
    }

    @Override
    public void delete(GroupId id) throws IOException {
        wal().remove(id);
    }

    @Override
    public void poll() {
        wal().poll();
    }

    @Override
    public void close() throws IOException {
        WriteAheadLog wal = opened;
        try {
            if (wal != null) {
                wal.close();
            }
        } finally {
            writer.shutdown();
            sideloaders.shutdown();
        }
    }
}
