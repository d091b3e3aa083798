package io.flotilla.raftlog.raft.ratis.store;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.ratis.storage.PurgeLimit;
import io.flotilla.raftlog.raft.ratis.wal.EntryLog;
import io.flotilla.raftlog.raft.ratis.wal.HardState;
import io.flotilla.raftlog.raft.ratis.wal.MemberLog;
import io.flotilla.raftlog.raft.ratis.wal.WriteAheadLog;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.ExternalHardState;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.jspecify.annotations.Nullable;

/** The storage of an open member in the write-ahead log. A change of its hard state is durable when the call returns. */
final class WalStorage implements MemberStorage, ExternalHardState {
    private final GroupId group;
    private final WriteAheadLog wal;
    private final MemberLog log;
    private final LogPosition durable;
    private final boolean hasSnapshots;
    private final LogEntryProto initialConfiguration;
    private volatile RaftStorageMetadata vote;
    private volatile @Nullable IOException voteFailure;
    private volatile Consumer<IOException> voteFailed = failure -> {};
    private boolean closed;

    /** @param hasSnapshots whether a peer that needs a checkpointed entry can fetch a snapshot instead */
    WalStorage(WriteAheadLog wal, HardState state, MemberLog log, LogPosition durable, boolean hasSnapshots) {
        this.group = state.group();
        this.wal = wal;
        this.log = log;
        this.durable = durable;
        this.hasSnapshots = hasSnapshots;
        this.initialConfiguration = state.configuration();
        this.vote = RaftStorageMetadata.valueOf(
                state.term(), state.votedFor().isEmpty() ? null : RaftPeerId.valueOf(state.votedFor()));
        checkpointed(durable.index());
    }

    @Override
    public LogPosition durable() {
        return durable;
    }

    @Override
    public Optional<ExternalHardState> externalHardState() {
        return Optional.of(this);
    }

    @Override
    public void initialize(RaftStorage storage, RaftServer.Division member, Consumer<IOException> failed) {
        voteFailed = failed;
    }

    @Override
    public Optional<LogEntryProto> configuration() {
        return Optional.of(initialConfiguration).filter(LogEntryProto::hasConfigurationEntry);
    }

    /** Throws once a write of the vote has failed, which keeps the member from sending anything. */
    @Override
    public RaftStorageMetadata getMetadata() throws IOException {
        IOException failure = voteFailure;
        if (failure != null) {
            throw new IOException(failure.getMessage(), failure);
        }
        return vote;
    }

    @Override
    public synchronized void persist(RaftStorageMetadata newVote) throws IOException {
        if (newVote.equals(getMetadata())) {
            return;
        }
        if (closed) {
            throw new IOException("the vote of group " + group + " is not written, since its member has stopped");
        }
        try {
            writeVote(newVote);
            vote = newVote;
        } catch (IOException failure) {
            voteFailure = failure;
            voteFailed.accept(failure);
            throw failure;
        }
    }

    private void writeVote(RaftStorageMetadata newVote) throws IOException {
        wal.update(
                group,
                state -> state.withVote(newVote.getTerm(), newVote.getVotedFor().toString()));
    }

    /** Each new leader repeats the configuration. That is not stored again, which saves every voter a sync per election. */
    @Override
    public synchronized void writeConfiguration(LogEntryProto configuration) throws IOException {
        if (!closed) {
            wal.update(
                    group,
                    state ->
                            isSame(state.configuration().getConfigurationEntry(), configuration.getConfigurationEntry())
                                    ? state
                                    : state.withConfiguration(configuration));
        }
    }

    static boolean isSame(RaftConfigurationProto one, RaftConfigurationProto other) {
        return Set.copyOf(one.getPeersList()).equals(Set.copyOf(other.getPeersList()))
                && one.toBuilder()
                        .clearPeers()
                        .build()
                        .equals(other.toBuilder().clearPeers().build());
    }

    @Override
    public Optional<EntryLog> externalLog() {
        return Optional.of(log);
    }

    @Override
    public boolean refusesProposals() {
        return log.refusesProposals();
    }

    @Override
    public OptionalLong checkpointed(
            RaftServer.Division member,
            long index,
            Collection<PeerId> peers,
            Map<PeerId, Long> committed,
            long keptBytesMax) {
        checkpointed(index);
        long limit = Math.max(
                PurgeLimit.of(index, peers, committed, List.of(), keptBytesMax).orElse(-1),
                log.lastBeyond(keptBytesMax, index - 1));
        return limit < 0 ? OptionalLong.empty() : OptionalLong.of(limit);
    }

    private void checkpointed(long index) {
        if (hasSnapshots) {
            log.checkpointed(index);
        }
    }

    @Override
    public void verifyLog() throws IOException {
        log.verify();
    }

    @Override
    public synchronized void stopWriting() {
        closed = true;
        log.close();
    }
}
