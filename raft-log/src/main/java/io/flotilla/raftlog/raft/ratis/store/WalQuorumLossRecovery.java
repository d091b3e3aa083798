package io.flotilla.raftlog.raft.ratis.store;

import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.DamagedState;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.ratis.storage.InitialConfiguration;
import io.flotilla.raftlog.raft.ratis.wal.HardState;
import io.flotilla.raftlog.raft.ratis.wal.MemberLog;
import io.flotilla.raftlog.raft.ratis.wal.WriteAheadLog;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a new single-voter group from one surviving member of a group that has lost its quorum for good. This is
 * outside the Raft protocol and can lose committed entries. The member's log is applied as far as it can be read,
 * committed or not, and the new group's log starts after that. If the log is lost, the state machine alone is used.
 *
 * <p>Every step can be repeated after a crash.
 */
final class WalQuorumLossRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(WalQuorumLossRecovery.class);

    private final WriteAheadLog wal;

    WalQuorumLossRecovery(WriteAheadLog wal) {
        this.wal = wal;
    }

    /** @param termMin the first leader gets a higher term */
    void recover(GroupId lost, GroupId successor, Peer self, Supplier<ReplicatedState> states, long termMin)
            throws IOException {
        Optional<HardState> old = wal.hardState(lost);
        LogPosition reached;
        try (ReplicatedState state = states.get()) {
            reached = old.isPresent() ? applyRest(lost, wal.open(lost, state.sideloader()), state) : state.open();
        }
        try (ReplicatedState state = states.get()) {
            LogPosition durable = state.open();
            if (!durable.equals(reached)) {
                throw new IOException("the state of group " + lost + " is durable up to " + durable
                        + ", though it has applied its log up to " + reached);
            }
        }
        long term = Math.max(
                Math.max(termMin, reached.term()), old.map(HardState::term).orElse(0L));
        wal.create(
                HardState.initial(successor)
                        .withVote(term, "")
                        .withConfiguration(InitialConfiguration.entryOf(List.of(self))),
                reached);
        LOG.warn("group {} continues from this member's log of group {}, up to {}", successor, lost, reached);
    }

    private static LogPosition applyRest(GroupId lost, MemberLog log, ReplicatedState state) throws IOException {
        LogPosition reached = state.open();
        if (!reached.isNone() && !log.has(reached)) {
            LOG.error("the log of group {} is skipped: it does not continue from {}", lost, reached);
            return reached;
        }
        for (Optional<LogEntryProto> next = after(lost, log, reached);
                next.isPresent();
                next = after(lost, log, reached)) {
            LogEntryProto entry = next.get();
            reached = new LogPosition(entry.getTerm(), entry.getIndex());
            if (entry.hasStateMachineLogEntry()) {
                state.apply(
                        reached, entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
            } else {
                state.applied(reached);
            }
        }
        return reached;
    }

    private static Optional<LogEntryProto> after(GroupId lost, MemberLog log, LogPosition reached) throws IOException {
        try {
            return Optional.ofNullable(log.read(reached.index() + 1));
        } catch (DamagedMember | DamagedState damaged) {
            LOG.error("the log of group {} can be read only up to {}; the rest is lost", lost, reached, damaged);
            return Optional.empty();
        }
    }
}
