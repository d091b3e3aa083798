package io.flotilla.raftlog.raft.ratis;

import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.raftlog.raft.CatchUp;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.ratis.replication.CatchUpAllowance;
import io.flotilla.raftlog.raft.ratis.replication.FollowerProgress;
import io.flotilla.raftlog.raft.ratis.storage.CheckpointSchedule;
import io.flotilla.raftlog.raft.ratis.store.MemberStorage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts a member's log (Raft dissertation, §5.2): it takes a checkpoint of the state machine when the
 * {@link CheckpointSchedule} says so, and then purges the log as far as its peers allow.
 *
 * <p>Threading: thread-safe; checkpoints run on the host's workers.
 */
final class Checkpointer {
    private static final Logger LOG = LoggerFactory.getLogger(Checkpointer.class);

    private final GroupId id;
    private final RaftSettings settings;
    private final ReplicatedState state;
    private final GroupStateMachine stateMachine;
    private final MemberLifecycle lifecycle;
    private final MemberStorage storage;
    private final HostThreads threads;
    private final CheckpointSchedule schedule;
    private final BackgroundTask checkpoints;
    private final CatchUpAllowance allowance = new CatchUpAllowance();

    Checkpointer(
            GroupId id,
            RaftSettings settings,
            ReplicatedState state,
            GroupStateMachine stateMachine,
            MemberLifecycle lifecycle,
            MemberStorage storage,
            HostThreads threads) {
        this.id = id;
        this.settings = settings;
        this.state = state;
        this.stateMachine = stateMachine;
        this.lifecycle = lifecycle;
        this.storage = storage;
        this.threads = threads;
        this.schedule = new CheckpointSchedule(settings.checkpoints(), id.hashCode(), System.nanoTime());
        this.checkpoints = new BackgroundTask("a checkpoint of group " + id, this::checkpointInBackground);
    }

    /** Takes a checkpoint now, regardless of the schedule. */
    CompletableFuture<LogPosition> checkpoint() {
        CompletableFuture<LogPosition> result = new CompletableFuture<>();
        try {
            threads.work().execute(() -> {
                try {
                    result.complete(checkpointNow());
                } catch (Throwable failure) {
                    result.completeExceptionally(failure);
                }
            });
        } catch (RejectedExecutionException closed) {
            result.completeExceptionally(closed);
        }
        return result;
    }

    /** Counts an applied entry, and queues a checkpoint if that makes one due. */
    void applied(int bytes) {
        if (schedule.applied(bytes)) {
            queueCheckpoint();
        }
    }

    /** Queues a checkpoint if one is due. */
    void poll(long nowNanos) {
        // The write-ahead log asks for the checkpoints that it needs, so those of its members can wait.
        if (schedule.isDue(nowNanos) && (storage.externalLog().isEmpty() || threads.admitsCheckpoint(nowNanos))) {
            queueCheckpoint();
        }
    }

    void queueCheckpoint() {
        if (!lifecycle.isStoppingOrStopped()) {
            checkpoints.queue(threads.work());
        }
    }

    private void checkpointInBackground() throws IOException {
        try {
            checkpointNow();
        } catch (IOException | RuntimeException failure) {
            if (!lifecycle.isStoppingOrStopped()) {
                throw failure;
            }
        }
    }

    private LogPosition checkpointNow() throws IOException {
        schedule.taken(System.nanoTime());
        LogPosition position = stateMachine.checkpoint();
        purge(position);
        return position;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Ratis logs a failure, and the next checkpoint tries again
    private void purge(LogPosition checkpoint) throws IOException {
        RaftServer.Division open = lifecycle.requireDivision();
        if (lifecycle.isStopping() || !open.getInfo().isAlive()) {
            return;
        }
        List<PeerId> peers = open.getRaftConf().getAllPeers().stream()
                .map(peer -> new PeerId(peer.getId().toString()))
                .toList();
        Map<PeerId, Long> committed = open.getCommitInfos().stream()
                .collect(Collectors.toMap(
                        info -> new PeerId(info.getServer().getId().toStringUtf8()),
                        info -> info.getCommitIndex(),
                        Math::min));
        // Without snapshots the log is kept for every peer, however long it is offline.
        long keptBytesMax = state.catchUp()
                .map(catchUp -> keptBytesMax(catchUp, open, checkpoint))
                .orElse(Long.MAX_VALUE);
        RaftLog log = open.getRaftLog();
        long firstIndexBefore = log.getStartIndex();
        storage.checkpointed(open, checkpoint.index(), peers, committed, keptBytesMax)
                .ifPresent(log::purge);
        if (log.getStartIndex() > firstIndexBefore) {
            LOG.debug("purged the Raft log group={} firstIndex={}", id, log.getStartIndex());
        }
    }

    private long keptBytesMax(CatchUp catchUp, RaftServer.Division open, LogPosition checkpoint) {
        long configured = settings.log().keptForPeersBytesMax();
        if (storage.externalLog().isEmpty()) {
            return configured;
        }
        long allowed = allowance.bytesAt(
                checkpoint.index(),
                open.getRaftLog().getStartIndex(),
                FollowerProgress.matchIndexes(open, settings.elections().timeoutMax()));
        // Entries are never throttled, so more of them would bypass an operator's throttle.
        return allowed > configured && !catchUp.throttlesPeers() ? allowed : configured;
    }
}
