package io.flotilla.raftlog.raft.ratis;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.MemberOrigin;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.ratis.election.EmptyLogVotes;
import io.flotilla.raftlog.raft.ratis.follower.ConflictTruncator;
import io.flotilla.raftlog.raft.ratis.follower.InstallSnapshotFetcher;
import io.flotilla.raftlog.raft.ratis.history.HistoryCheck;
import io.flotilla.raftlog.raft.ratis.mapping.RatisErrors;
import io.flotilla.raftlog.raft.ratis.replication.PendingProposals;
import io.flotilla.raftlog.raft.ratis.storage.CheckpointSnapshotInfo;
import io.flotilla.raftlog.raft.ratis.store.MemberStorage;
import io.flotilla.raftlog.raft.ratis.transport.TransportType;
import io.flotilla.raftlog.raft.ratis.wal.EntryLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.impl.HostedStateMachine;
import org.apache.ratis.server.impl.RatisInternals;
import org.apache.ratis.server.impl.UncachedTermIndex;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.ExternalHardState;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ratis's state machine for one group. It passes committed entries to the {@link ReplicatedState} and reports Ratis's
 * events to the member.
 *
 * <p>Threading: entries are applied on one thread at a time and checkpoints are taken on another; a lock serializes the
 * calls to the state, as its contract promises. The observer is called under Ratis's locks and only hands work off.
 */
final class GroupStateMachine extends BaseStateMachine
        implements HostedStateMachine, HistoryCheck.Owner, EmptyLogVotes.Member {
    private static final Logger LOG = LoggerFactory.getLogger(GroupStateMachine.class);

    /** Receives the group's events. It must not block or call Ratis or the state. */
    interface Observer extends EntryLog.Owner {
        /** Ratis has created the member's division. Called before it reports anything else. */
        void opening(RaftServer.Division division);

        void applied(LogPosition position, int bytes);

        void leadershipMayHaveChanged();

        /** The member may change in a way that only polling finds. */
        void needsPolling();

        /** The member is no longer the leader. */
        void steppedDown();

        /** A thread or task of the member has died of an exception that Ratis does not handle. */
        void threadEnded(Thread thread, Throwable failure);

        /** The member has failed and must stop. May be called several times; the first cause counts. */
        void broken(Throwable cause);

        /** The member's history conflicts with its group's, so it must stop. May be called several times. */
        void historyConflict(Throwable cause);

        /** The member's log or vote could not be made durable, so it must stop. May be called several times. */
        @Override
        void logFailed(IOException failure);

        /** Ratis could not start the member. May precede {@link #opening}. */
        void startFailed(Exception failure);

        /** The state is closed. No other call follows. */
        void closed(@Nullable IOException failure);
    }

    private final GroupId group;
    private final ReplicatedState state;
    private final Observer observer;
    private final List<Peer> initialPeers;
    private final Timestamp created = Timestamp.currentTime();
    private final Object stateLock = new Object();

    @GuardedBy("stateLock")
    private boolean stateClosed;

    /** Whether the state has failed, after which it is only closed. */
    @GuardedBy("stateLock")
    private boolean stateBroken;

    private volatile @Nullable CheckpointSnapshotInfo checkpoint;
    private volatile @Nullable RaftStorage storage;
    private volatile RaftServer.@Nullable Division division;
    private volatile LogPosition installing = LogPosition.NONE;

    /** Null for a state that cannot fetch a snapshot. */
    private final @Nullable InstallSnapshotFetcher snapshotFetcher;

    private final ConflictTruncator conflictTruncator = new ConflictTruncator();
    private final long proposer;
    private volatile @Nullable HistoryCheck history;
    private final PendingProposals proposals;
    private final MemberStorage memberStorage;
    private volatile boolean paused;
    private volatile boolean hasKnownLeader;

    /**
     * @param state already open
     * @param initialPeers the initial peers of a new group; empty for an existing one
     */
    GroupStateMachine(
            GroupId group,
            ReplicatedState state,
            List<Peer> initialPeers,
            long proposer,
            PendingProposals proposals,
            MemberStorage memberStorage,
            Observer observer) {
        this.memberStorage = memberStorage;
        this.proposer = proposer;
        this.proposals = proposals;
        this.group = group;
        this.initialPeers = List.copyOf(initialPeers);
        this.state = state;
        this.observer = observer;
        this.snapshotFetcher = state.catchUp()
                .map(catchUp -> new InstallSnapshotFetcher(
                        group, catchUp, found -> history().onStateConflict(found), this::prepareLogFor))
                .orElse(null);
        LogPosition opened = memberStorage.durable();
        if (!opened.isNone()) {
            checkpoint = CheckpointSnapshotInfo.at(opened);
            setLastAppliedTermIndex(TermIndex.valueOf(opened.term(), opened.index()));
        }
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId id, RaftStorage raftStorage) throws IOException {
        super.initialize(server, id, raftStorage);
        storage = raftStorage;
        RaftServer.Division opening = server.getDivision(id);
        division = opening;
        history = new HistoryCheck(new HistoryCheck.Member(
                opening.getMemberId().toString(),
                proposer,
                opening.getRaftConf().getAllPeers().isEmpty(),
                opening::getRaftLog,
                index -> memberStorage.externalLog().flatMap(log -> log.sideloadedAt(index)),
                this::applied,
                () -> opening.getInfo().getCurrentTerm(),
                () -> opening.getInfo().getLeaderId() != null,
                observer::historyConflict));
        RatisInternals.shareThreads(opening);
        memberStorage.initialize(raftStorage, opening, failure -> notifyLogFailed(failure, null));
        observer.opening(opening);
        // Ratis starts one member at a time and creates its log next. "In memory" selects GroupLog.
        RaftServerConfigKeys.Log.setUseMemory(
                server.getProperties(), memberStorage.externalLog().isPresent());
    }

    private LogPosition applied() {
        TermIndex last = getLastAppliedTermIndex();
        return new LogPosition(last.getTerm(), last.getIndex());
    }

    @Override
    public HistoryCheck history() {
        return Objects.requireNonNull(history);
    }

    @Override
    public Optional<ExternalHardState> externalHardState() {
        return memberStorage.externalHardState();
    }

    /** Opens the member's part of the write-ahead log. */
    EntryLog openLog(Consumer<LogEntryProto> reader) throws IOException {
        EntryLog log = memberStorage.externalLog().orElseThrow();
        log.start(observer, reader);
        return log;
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        return checkpoint;
    }

    /** Takes a checkpoint and returns the latest durable position, from which the member would restart. */
    LogPosition checkpoint() throws IOException {
        synchronized (stateLock) {
            if (stateClosed || stateBroken) {
                throw new IOException("group " + group + " has stopped");
            }
            try {
                LogPosition position = state.checkpoint();
                CheckpointSnapshotInfo before = checkpoint;
                if (!position.isNone() && (before == null || position.index() > before.getIndex())) {
                    checkpoint = CheckpointSnapshotInfo.at(position);
                }
                return position;
            } catch (Throwable failure) {
                markBroken(failure);
                throw failure;
            }
        }
    }

    @GuardedBy("stateLock")
    private void markBroken(Throwable failure) {
        stateBroken = true;
        observer.broken(failure);
    }

    /** Applies an entry. After the state has failed, entries are skipped until the member stops. */
    @Override
    public void apply(LogEntryProto entry) {
        LogPosition position = new LogPosition(entry.getTerm(), entry.getIndex());
        ByteBuffer data = EntryData.of(entry);
        int bytes = data.remaining();
        CompletableFuture<Object> proposer = proposals.take(position);
        Object result = applyToState(position, data);
        if (result != null) {
            observer.applied(position, bytes);
        }
        if (proposer != null && result != null) {
            proposer.complete(result);
        } else if (proposer != null) {
            proposer.completeExceptionally(RatisErrors.notApplied(group));
        }
    }

    private @Nullable Object applyToState(LogPosition position, ByteBuffer data) {
        synchronized (stateLock) {
            if (stateBroken) {
                return null;
            }
            try {
                Object result = state.apply(position, data);
                setLastAppliedTermIndex(new UncachedTermIndex(position.term(), position.index()));
                return result;
            } catch (Throwable failure) {
                markBroken(new IOException("entry " + position + " of group " + group + " was not applied", failure));
                return null;
            }
        }
    }

    @Override
    public boolean yieldsFirstTerm() {
        return !initialPeers.isEmpty() && !initialPeers.get(0).id().value().equals(getId().toString());
    }

    @Override
    public Optional<Timestamp> preferredFirstLeaderSince() {
        return origin() == MemberOrigin.NEW && !initialPeers.isEmpty() && !yieldsFirstTerm()
                ? Optional.of(created)
                : Optional.empty();
    }

    @Override
    public boolean electsFirst() {
        return state.electsFirst();
    }

    @Override
    public boolean announcesCommits() {
        return state.announcesCommits();
    }

    @Override
    public MemberOrigin origin() {
        return state.origin();
    }

    @Override
    public boolean hasKnownLeader() {
        return hasKnownLeader;
    }

    @Override
    public void followerEnded() {
        observer.needsPolling();
    }

    @Override
    public void taskFailed(Throwable failure) {
        observer.threadEnded(Thread.currentThread(), failure);
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        LogPosition position = new LogPosition(term, index);
        synchronized (stateLock) {
            if (stateBroken) {
                return;
            }
            try {
                state.applied(position);
            } catch (RuntimeException failure) {
                markBroken(failure);
                return;
            }
            updateLastAppliedTermIndex(term, index);
        }
        observer.applied(position, 0);
    }

    /** Stores the configuration. If that fails the member stops, so that no checkpoint passes the entry. */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto peers) {
        try {
            memberStorage.writeConfiguration(LogEntryProto.newBuilder()
                    .setTerm(term)
                    .setIndex(index)
                    .setConfigurationEntry(peers)
                    .build());
        } catch (IOException failure) {
            synchronized (stateLock) {
                markBroken(failure);
            }
        }
    }

    /** Ratis documents the argument as the last index kept, but it is the first index removed. */
    @Override
    public CompletableFuture<Void> truncate(long firstRemoved) {
        memberStorage.truncating(firstRemoved);
        return super.truncate(firstRemoved);
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        if (leader != null) {
            hasKnownLeader = true;
        }
        InstallSnapshotFetcher notices = snapshotFetcher;
        if (notices != null) {
            notices.leaderChanged();
        }
        observer.leadershipMayHaveChanged();
    }

    @Override
    public void notifyLeaderReady() {
        observer.leadershipMayHaveChanged();
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        observer.steppedDown();
        observer.leadershipMayHaveChanged();
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        // Ratis would leave a follower running and voting.
        observer.logFailed(new IOException("the Raft log of group " + group + " failed", cause));
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean allServer) {
        observer.leadershipMayHaveChanged();
    }

    @Override
    public CompletableFuture<@Nullable TermIndex> notifyInstallSnapshotFromLeader(
            RoleInfoProto role, TermIndex firstAvailable) {
        try {
            return onInstallSnapshot(firstAvailable);
        } catch (RuntimeException | Error failure) {
            taskFailed(failure); // Ratis would report the installation as in progress forever
            return CompletableFuture.failedFuture(failure);
        }
    }

    private CompletableFuture<@Nullable TermIndex> onInstallSnapshot(TermIndex firstAvailable) {
        long applied = getLastAppliedTermIndex().getIndex();
        InstallSnapshotFetcher notices = snapshotFetcher;
        if (notices == null) {
            LOG.error(
                    "cannot catch up from the leader's log group={} applied={} leaderLogStart={}",
                    group,
                    applied,
                    firstAvailable);
            return CompletableFuture.completedFuture(null);
        }
        return mustKeepLog(firstAvailable)
                ? CompletableFuture.completedFuture(null)
                : notices.onInstallSnapshot(
                        firstAvailable.getIndex(),
                        applied,
                        Objects.requireNonNull(division).getRaftLog().getNextIndex());
    }

    /**
     * Returns whether Ratis's own log overlaps the leader's. After a snapshot that ends before such a log, Ratis would keep the later
     * entries but expect them to be written again, and fail at the next one. Only Flotilla's transport goes back to the log by itself.
     */
    private boolean mustKeepLog(TermIndex firstAvailable) {
        RaftServer.Division member = Objects.requireNonNull(division);
        return memberStorage.externalLog().isEmpty()
                && member.getRaftServer().getRpcType() instanceof TransportType
                && member.getRaftLog().contains(firstAvailable);
    }

    /** The write-ahead log discards conflicting entries by itself. */
    private boolean prepareLogFor(LogPosition snapshot) {
        return memberStorage.externalLog().isPresent()
                || conflictTruncator.prepareFor(snapshot, Objects.requireNonNull(division));
    }

    /** Called before Ratis installs the snapshot that {@link #notifyInstallSnapshotFromLeader} returned. */
    @Override
    public void pause() {
        installing = Objects.requireNonNull(snapshotFetcher).ready().orElseThrow();
        paused = true;
    }

    /** Returns the position of the snapshot for which Ratis last paused the state machine. */
    LogPosition installing() {
        return installing;
    }

    @Override
    public LifeCycle.State getLifeCycleState() {
        return paused ? LifeCycle.State.PAUSED : LifeCycle.State.RUNNING;
    }

    /**
     * Installs the fetched snapshot, on the apply thread. Never throws: if the state has failed, the member continues
     * after the snapshot's position until it stops.
     */
    @Override
    public void reinitialize() {
        InstallSnapshotFetcher notices = Objects.requireNonNull(snapshotFetcher);
        LogPosition position = notices.ready().orElseThrow();
        synchronized (stateLock) {
            if (!stateBroken) {
                try {
                    position = state.catchUp().orElseThrow().install();
                    LOG.info("installed a fetched state group={} position={}", group, position);
                } catch (Throwable failure) {
                    markBroken(new IOException("the fetched state of group " + group + " was not installed", failure));
                }
            }
            checkpoint = CheckpointSnapshotInfo.at(position);
            setLastAppliedTermIndex(TermIndex.valueOf(position.term(), position.index()));
        }
        paused = false;
        notices.installed();
        observer.applied(position, 0);
    }

    /** Called by Ratis whenever the division closes, for any reason. */
    @Override
    public void close() throws IOException {
        memberStorage.stopWriting();
        IOException failed = null;
        synchronized (stateLock) {
            if (stateClosed) {
                return;
            }
            stateClosed = true;
            try {
                state.close();
            } catch (IOException | RuntimeException failure) {
                failed = failure instanceof IOException io ? io : new IOException(failure);
                LOG.error("closing the state of group {} failed", group, failure);
            }
        }
        observer.closed(failed);
    }

    /**
     * Closes the files of a group that failed to start, which Ratis leaves open.
     *
     * @param cause why it did not start; receives a failure to close as a suppressed exception
     */
    void abandon(Exception cause) {
        observer.startFailed(cause);
        try (RaftStorage opened = storage) {
            close();
        } catch (IOException | RuntimeException failure) {
            cause.addSuppressed(failure);
        }
    }
}
