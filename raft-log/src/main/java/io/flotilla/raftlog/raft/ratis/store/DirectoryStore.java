package io.flotilla.raftlog.raft.ratis.store;

import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.ratis.files.LogFile;
import io.flotilla.raftlog.raft.ratis.legacy.OwnFiles;
import io.flotilla.raftlog.raft.ratis.legacy.SharedLogImport;
import io.flotilla.raftlog.raft.ratis.legacy.StoredMember;
import io.flotilla.raftlog.raft.ratis.mapping.RatisProfile;
import io.flotilla.raftlog.raft.ratis.storage.GroupDirectories;
import io.flotilla.raftlog.raft.ratis.storage.QuorumLossRecovery;
import io.flotilla.raftlog.raft.ratis.storage.RejoinMarker;
import io.flotilla.raftlog.raft.ratis.storage.RemovalMarker;
import io.flotilla.raftlog.raft.ratis.storage.StartupCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps each member in a directory of its own, in Ratis's format. */
final class DirectoryStore implements GroupStore {
    static final String SHARED_LOG = "shared";

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryStore.class);

    private final GroupDirectories directories;
    private final int logFileBytes;
    private final int entryBytesMax;
    private final StartupCheck check;

    DirectoryStore(RaftSettings settings, GroupDirectories directories) {
        this.directories = directories;
        this.logFileBytes = settings.log().segmentBytes();
        this.entryBytesMax = RatisProfile.appendBytesMax(settings);
        this.check = new StartupCheck(directories, entryBytesMax);
    }

    @Override
    public List<GroupId> recover() throws IOException {
        directories.finishDeletions();
        importSharedLog();
        return directories.groups();
    }

    /** Leaves half of the free space to the other files of the broker. */
    private void importSharedLog() throws IOException {
        Path shared = directories.directory().resolve(SHARED_LOG);
        try {
            SharedLogImport.run(
                    shared,
                    directories.groups().stream().map(this::filesOf).toList(),
                    Files.getFileStore(directories.directory()).getUsableSpace() / 2);
        } catch (IOException failure) {
            throw new IOException(
                    "the shared Raft log in " + shared
                            + " cannot be replayed; keep it, check its disk and start again: " + failure.getMessage(),
                    failure);
        }
    }

    private OwnFiles filesOf(GroupId id) {
        return new OwnFiles(id, GroupDirectories.current(directories.of(id)), logFileBytes, entryBytesMax);
    }

    @Override
    public boolean exists(GroupId id) {
        return directories.exists(id);
    }

    boolean isQuarantined(GroupId id) {
        return directories.isQuarantined(id);
    }

    @Override
    public Path placeOf(GroupId id) {
        return directories.of(id);
    }

    @Override
    public boolean deleteIfUnfinished(GroupId id) throws IOException {
        boolean unfinished = !isRejoining(id) && directories.isUnfinished(id);
        if (unfinished) {
            LOG.warn("deleted the directory of a group whose creation was interrupted group={}", id);
            directories.delete(id);
        }
        return unfinished;
    }

    @Override
    public void discardUnknown(GroupId id) throws IOException {
        if (RemovalMarker.exists(directories.of(id))) {
            directories.delete(id);
            LOG.info("finished the interrupted removal of a group group={}", id);
        } else {
            LOG.error("unknown group, its Raft files were moved to {} group={}", directories.quarantine(id), id);
        }
    }

    @Override
    public void requireTrusted(GroupId id) throws IOException {
        RejoinMarker.refuseUnfinished(id, directories.of(id));
        if (directories.isQuarantined(id)) {
            throw new DamagedMember(
                    "group " + id + " has files in " + directories.directory().resolve("quarantine")
                            + "; a new member could vote against what the old one acknowledged."
                            + " Use another group, or delete them if it never acknowledged anything");
        }
    }

    @Override
    public MemberStorage openNew(GroupId id, ReplicatedState state, List<Peer> peers) throws IOException {
        RemovalMarker.delete(directories.of(id));
        return storage(id, check.openNew(id, state), peers);
    }

    @Override
    public MemberStorage openExisting(GroupId id, ReplicatedState state) throws IOException {
        RemovalMarker.delete(directories.of(id));
        SharedLogImport.requireComplete(id, GroupDirectories.current(directories.of(id)));
        return storage(id, check.openExisting(id, state), List.of());
    }

    private MemberStorage storage(GroupId id, StartupCheck.Start start, List<Peer> initialPeers) {
        return new DirectoryStorage(id, directories.of(id), start, initialPeers, entryBytesMax);
    }

    /** Reads the files of a member that {@link #openExisting} has verified. */
    StoredMember read(GroupId id, MemberStorage verified) throws IOException {
        return StoredMember.read(directories.of(id), filesOf(id), verified.durable());
    }

    @Override
    public void beginRejoin(GroupId id) throws IOException {
        RejoinMarker.begin(directories, id);
    }

    @Override
    public MemberStorage openRejoining(GroupId id, ReplicatedState state) throws IOException {
        RemovalMarker.delete(directories.of(id));
        return storage(id, check.openRejoining(id, state), List.of());
    }

    @Override
    public boolean isRejoining(GroupId id) {
        return RejoinMarker.exists(directories.of(id));
    }

    @Override
    public void endRejoin(GroupId id) throws IOException {
        RejoinMarker.end(directories.of(id));
    }

    @Override
    public void logFailed(GroupId id, IOException failure) {
        check.logFailed(id, failure);
    }

    @Override
    public long logStart(GroupId id) throws IOException {
        return LogFile.in(GroupDirectories.current(directories.of(id))).stream()
                .mapToLong(LogFile::first)
                .min()
                .orElse(0);
    }

    @Override
    public void inherit(GroupId lost, GroupId successor, Peer self, Supplier<ReplicatedState> states, long termMin)
            throws IOException {
        new QuorumLossRecovery(directories, entryBytesMax).recover(lost, successor, self, states, termMin);
    }

    @Override
    public void retire(GroupId id) throws IOException {
        directories.setAside(id);
    }

    @Override
    public void announceRemoval(GroupId id) throws IOException {
        RemovalMarker.create(directories.of(id));
    }

    @Override
    public void delete(GroupId id) throws IOException {
        directories.delete(id);
    }

    @Override
    public void close() {}
}
