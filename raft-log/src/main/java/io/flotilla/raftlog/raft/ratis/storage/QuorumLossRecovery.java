package io.flotilla.raftlog.raft.ratis.storage;

import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.ratis.mapping.RatisPeers;
import io.flotilla.raftlog.raft.ratis.mapping.RatisProfile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a new single-voter group from one surviving member of a group that has lost its quorum for good. This is
 * outside the Raft protocol and can lose committed entries. The member's whole log is applied to the state machine, and
 * the new group's log starts after it, like the log of a member that rejoins. The new log therefore contains no entry
 * of the old group and no configuration with its other members.
 *
 * <p>Every step can be repeated after a crash. The new files appear atomically.
 */
public final class QuorumLossRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumLossRecovery.class);

    private static final String UNFINISHED = ".founding";

    private final GroupDirectories directories;
    private final int entryBytesMax;

    public QuorumLossRecovery(GroupDirectories directories, int entryBytesMax) {
        this.directories = directories;
        this.entryBytesMax = entryBytesMax;
    }

    /** Returns the recovery for the groups of a host that have a directory of their own. */
    public static QuorumLossRecovery of(RaftSettings settings) throws IOException {
        return new QuorumLossRecovery(
                new GroupDirectories(settings.directory()), RatisProfile.appendBytesMax(settings));
    }

    /** Opens a state machine and applies a member's log to it, committed or not. This changes no Raft file, so the member may be open. */
    public void replay(GroupId group, ReplicatedState state) throws IOException {
        LogPosition durable = state.open();
        Path current = GroupDirectories.current(directories.of(group));
        if (Files.isDirectory(current)) {
            UncommittedLogReplay.apply(group, current, entryBytesMax, durable, state);
        }
    }

    /**
     * @param states creates the group's state machine; called each time it is opened
     * @param termMin the first leader gets a higher term
     * @throws IOException if the old member's files cannot be read, or the state machine does not open
     */
    public void recover(GroupId lost, GroupId successor, Peer self, Supplier<ReplicatedState> states, long termMin)
            throws IOException {
        if (!directories.exists(successor)) {
            Path oldDirectory = directories
                    .quarantineIfPresent(lost)
                    .orElseThrow(
                            () -> new IOException("group " + lost + " has left no files in " + directories.directory()
                                    + " or its quarantine from which group " + successor + " could be recovered"));
            LogPosition end = applyRest(lost, oldDirectory, states);
            long voted = VoteFile.read(GroupDirectories.metaFile(oldDirectory))
                    .map(VoteFile::term)
                    .orElse(0L);
            warnOfLoss(lost, oldDirectory, end);
            bootstrap(successor, self, end, Math.max(termMin, Math.max(voted, end.term())));
            LOG.warn("group {} continues from this member's log of group {}, up to {}", successor, lost, end);
        }
        directories.setAside(lost);
    }

    /** Applies the rest of the log, and returns its last position, up to which the state machine is durable. */
    private LogPosition applyRest(GroupId lost, Path oldDirectory, Supplier<ReplicatedState> states)
            throws IOException {
        LogPosition reached = LogPosition.NONE;
        try (ReplicatedState state = states.get()) {
            reached = UncommittedLogReplay.apply(
                    lost, GroupDirectories.current(oldDirectory), entryBytesMax, state.open(), state);
        }
        try (ReplicatedState state = states.get()) {
            LogPosition durable = state.open();
            if (!durable.equals(reached)) {
                throw new IOException("the state of group " + lost + " is durable up to " + durable
                        + ", though it has applied its log up to " + reached);
            }
            return durable;
        }
    }

    private static void warnOfLoss(GroupId lost, Path oldDirectory, LogPosition end) throws IOException {
        Optional<LogPosition> flushed =
                HardStateWatermarkFile.read(lost, oldDirectory).map(HardStateWatermark::flushed);
        if (flushed.isPresent() && flushed.get().index() > end.index()) {
            LOG.error(
                    "the log of group {} could be read up to {} only, though it was synced up to {}:"
                            + " later entries are lost",
                    lost,
                    end,
                    flushed.get());
        }
    }

    /** Creates the files of a group whose only voter is this host, and whose state machine is durable up to {@code base}. */
    public void bootstrap(GroupId successor, Peer self, LogPosition base, long term) throws IOException {
        Path unfinished = directories.directory().resolve(successor + UNFINISHED);
        DurableFiles.deleteDirectory(unfinished); // left by an earlier crash
        DurableFiles.createDirectory(GroupDirectories.current(unfinished));
        String vote = "term=" + term + "\nvotedFor=\n";
        DurableFiles.replace(
                GroupDirectories.metaFile(unfinished), ByteBuffer.wrap(vote.getBytes(StandardCharsets.ISO_8859_1)));
        LogEntryProto peers = LogEntryProto.newBuilder()
                .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                        .addPeers(RatisPeers.toRatis(self).getRaftPeerProto()))
                .build();
        DurableFiles.replace(GroupDirectories.configurationFile(unfinished), ByteBuffer.wrap(peers.toByteArray()));
        try (HardStateWatermarkFile watermark = HardStateWatermarkFile.open(successor, unfinished)) {
            watermark.write(new HardStateWatermark(term, "", LogPosition.NONE, LogPosition.NONE, 0, base));
            watermark.sync();
        }
        DurableFiles.syncDirectory(unfinished);
        Files.move(unfinished, directories.of(successor), StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.syncDirectory(directories.directory());
    }
}
