package io.flotilla.raftlog.raft.ratis.store;

import static java.util.Objects.requireNonNull;

import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.ratis.files.LogFile;
import io.flotilla.raftlog.raft.ratis.storage.GroupDirectories;
import io.flotilla.raftlog.raft.ratis.storage.HardStateFiles;
import io.flotilla.raftlog.raft.ratis.storage.HardStateTracker;
import io.flotilla.raftlog.raft.ratis.storage.InitialConfiguration;
import io.flotilla.raftlog.raft.ratis.storage.PurgeLimit;
import io.flotilla.raftlog.raft.ratis.storage.RaftLogScrubber;
import io.flotilla.raftlog.raft.ratis.storage.StartupCheck;
import io.flotilla.raftlog.raft.ratis.wal.EntryLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.RatisInternals;
import org.apache.ratis.server.storage.DelegatingMetadataFile;
import org.apache.ratis.server.storage.ExternalHardState;
import org.apache.ratis.server.storage.RaftStorage;
import org.jspecify.annotations.Nullable;

/** The storage of an open member that has a directory. */
final class DirectoryStorage implements MemberStorage {
    private final GroupId group;
    private final Path directory;
    private final LogPosition durable;
    private final List<Peer> initialPeers;
    private final int entryBytesMax;
    private final HardStateTracker tracker;
    private final BackgroundTask watermarkUpdates;
    private volatile RaftServer.@Nullable Division division;
    private volatile @Nullable HardStateFiles files;

    /** @param initialPeers the peers of a new group; empty for an existing one */
    DirectoryStorage(
            GroupId group, Path directory, StartupCheck.Start start, List<Peer> initialPeers, int entryBytesMax) {
        this.group = group;
        this.directory = directory;
        this.durable = start.durable();
        this.initialPeers = List.copyOf(initialPeers);
        this.entryBytesMax = entryBytesMax;
        this.tracker = new HardStateTracker(group, directory, start.base());
        this.watermarkUpdates = new BackgroundTask(
                "updating the hard state watermark of group " + group, () -> tracker.update(requireNonNull(division)));
    }

    @Override
    public LogPosition durable() {
        return durable;
    }

    @Override
    public Optional<ExternalHardState> externalHardState() {
        return Optional.empty();
    }

    @Override
    public void initialize(RaftStorage storage, RaftServer.Division member, Consumer<IOException> voteFailed)
            throws IOException {
        division = member;
        if (!initialPeers.isEmpty()) {
            InitialConfiguration.write(group, storage, initialPeers);
        }
        HardStateFiles opened = new HardStateFiles(
                directory, storage.getMetadataFile().getMetadata(), DurableFiles::syncDirectory, voteFailed);
        files = opened;
        RatisInternals.replaceMetadataFile(
                storage,
                new DelegatingMetadataFile(GroupDirectories.metaFile(directory).toFile(), opened));
    }

    @Override
    public Optional<EntryLog> externalLog() {
        return Optional.empty();
    }

    @Override
    public void writeConfiguration(LogEntryProto configuration) throws IOException {
        requireNonNull(files).writeConfiguration(configuration);
        tracker.configurationWritten();
    }

    @Override
    public void truncating(long firstRemoved) {
        tracker.truncating(firstRemoved);
    }

    @Override
    public void poll(RaftServer.Division member, Executor workers) {
        if (tracker.isBehind(member)) {
            watermarkUpdates.queue(workers);
        }
    }

    @Override
    public OptionalLong checkpointed(
            RaftServer.Division member,
            long index,
            Collection<PeerId> peers,
            Map<PeerId, Long> committed,
            long keptBytesMax)
            throws IOException {
        tracker.syncConfiguration(member);
        return PurgeLimit.of(index, peers, committed, LogFile.in(GroupDirectories.current(directory)), keptBytesMax);
    }

    @Override
    public void verifyLog() throws IOException {
        RaftLogScrubber.verify(group, GroupDirectories.current(directory), entryBytesMax, tracker::mayBeTruncating);
    }

    @Override
    public void stopWriting() {
        HardStateFiles opened = files;
        if (opened != null) {
            opened.close();
        }
    }

    @Override
    public void closing(RaftServer.Division member) {
        tracker.closing(member);
    }

    @Override
    public void stopped(RaftServer.@Nullable Division member, boolean orderly) {
        tracker.stopped(member, orderly);
    }
}
