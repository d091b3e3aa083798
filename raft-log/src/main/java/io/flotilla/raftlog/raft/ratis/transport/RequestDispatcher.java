package io.flotilla.raftlog.raft.ratis.transport;

import io.flotilla.raftlog.background.DaemonThreads;
import io.flotilla.raftlog.background.SerialTaskExecutor;
import io.flotilla.raftlog.raft.ratis.election.FastFailover;
import io.flotilla.raftlog.raft.ratis.election.RequestVoteHandler;
import io.flotilla.raftlog.raft.ratis.follower.AppendEntriesHandler;
import io.flotilla.raftlog.raft.ratis.follower.InstallSnapshotHandler;
import io.flotilla.raftlog.raft.ratis.net.Message;
import io.flotilla.raftlog.raft.ratis.net.RejectionCounter;
import io.flotilla.raftlog.raft.ratis.net.RejectionCounter.Reason;
import io.flotilla.raftlog.raft.ratis.net.Wire;
import io.flotilla.raftlog.raft.ratis.read.ReadIndexHandler;
import io.flotilla.raftlog.raft.ratis.rpc.Responder;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/**
 * Routes each inbound Raft request to its handler. AppendEntries runs on the members' shared pool. Requests that block
 * by nature, above all RequestVote, run on this class's own bounded pool.
 *
 * <p>Threading: thread-safe; no method blocks its caller, except {@link #close}.
 */
final class RequestDispatcher implements AutoCloseable {
    private static final int BLOCKING_THREADS_MAX = 16;
    private static final int BLOCKING_QUEUED_MAX = 8192;
    private static final long IDLE_SECONDS = 30;
    private static final long CLOSE_SECONDS = 5;

    private final RejectionCounter rejectionCounter;
    private final ThreadPoolExecutor blocking;
    private final Responder responder;
    private final AppendEntriesHandler appends;
    private final InstallSnapshotHandler snapshots;
    private final RequestVoteHandler votes;
    private final ReadIndexHandler reads;

    RequestDispatcher(
            RaftServer server,
            Wire wire,
            FastFailover fastFailover,
            RejectionCounter rejectionCounter,
            SerialTaskExecutor executor,
            String name) {
        this.rejectionCounter = rejectionCounter;
        this.blocking = new ThreadPoolExecutor(
                BLOCKING_THREADS_MAX,
                BLOCKING_THREADS_MAX,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(BLOCKING_QUEUED_MAX),
                DaemonThreads.named(name + "-raft-votes"));
        blocking.allowCoreThreadTimeOut(true);
        this.responder = new Responder(server, wire, rejectionCounter, this::forget);
        this.appends = new AppendEntriesHandler(wire, responder, rejectionCounter, executor, name);
        this.snapshots = new InstallSnapshotHandler(responder, blocking);
        this.votes = new RequestVoteHandler(responder, fastFailover);
        this.reads = new ReadIndexHandler(responder);
    }

    /** Queues a request. Its response, if any, is sent later. */
    void received(RaftPeerId from, Message request) {
        switch (request.kind()) {
            case APPEND -> appends.appendEntries(from, request);
            case HEARTBEATS -> appends.heartbeats(from, request);
            case SNAPSHOT_NOTICE -> snapshots.installSnapshot(from, request);
            case VOTE -> handleBlocking(from, request, votes::requestVote);
            case LEADER_LOST -> handleBlocking(from, request, votes::fastFailoverPreVote);
            case START_ELECTION -> handleBlocking(from, request, votes::timeoutNow);
            case READ_INDEX -> handleBlocking(from, request, reads::readIndex);
            default -> throw new IllegalArgumentException(request.kind() + " is not a request");
        }
    }

    private void handleBlocking(RaftPeerId from, Message request, Responder.Handler handler) {
        try {
            blocking.execute(() -> responder.handleOrReject(from, request, handler));
        } catch (RejectedExecutionException full) {
            responder.rejectOverloaded(from, request);
        }
    }

    /** Runs a task that may block. If the queue is full the task is dropped, because every such task is retried. */
    void runBlocking(Runnable task) {
        try {
            blocking.execute(task);
        } catch (RejectedExecutionException full) {
            rejectionCounter.record(Reason.OVERLOADED, "here", "a task of an appender");
        }
    }

    /** Drops the state of a group that has no local member. */
    void forget(UUID group) {
        appends.forget(group);
    }

    @Override
    public void close() {
        appends.close();
        DaemonThreads.stop(blocking, CLOSE_SECONDS);
    }
}
