package io.flotilla.raftlog.raft.ratis.replication;

import io.flotilla.raftlog.background.SerialTaskExecutor.SerialTask;
import io.flotilla.raftlog.raft.ratis.net.Message;
import io.flotilla.raftlog.raft.ratis.net.MessageType;
import io.flotilla.raftlog.raft.ratis.replication.InFlightAppends.Sent;
import io.flotilla.raftlog.raft.ratis.storage.HardStateCheck;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.InlineAppender;
import org.apache.ratis.server.impl.MonitoredAppender;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates the leader's log to one follower of one group with pipelined AppendEntries requests (Raft dissertation,
 * §3.5 and §10.2.2). It has no thread. It runs as a serial task on a shared pool after new entries, a response, a lost
 * connection, and on ticks of the {@link HeartbeatScheduler}.
 *
 * <p>It hibernates, and gets no ticks, while its follower is up to date and listed ({@link FollowerListing}).
 *
 * <p>Only the bookkeeping of {@link LogAppenderBase} is used. Its daemon thread is never started, so its life cycle
 * stays NEW. Ratis treats that as a running appender, and stopping it takes effect at once. That is necessary because
 * Ratis waits for the stop under its lock, which a running task may need. A task can therefore still run while the
 * leader steps down. This is safe: a request carries the leader's term and is rejected by any member that knows a later
 * one, and building a request fails once the local term has advanced, before which the log has no entry of a later
 * term.
 *
 * <p>Threading: all state except the event queue is confined to the serial task.
 */
public final class PipelinedAppender extends LogAppenderBase implements MonitoredAppender, InlineAppender {
    private static final Logger LOG = LoggerFactory.getLogger(PipelinedAppender.class);

    /** The most entries in one request. */
    static final int ENTRIES_PER_REQUEST_MAX = 1024;

    /** An event from another thread, handled in the task's next run. */
    interface Event {
        void happened();
    }

    private final AppenderContext context;
    private final UUID group;
    private final SerialTask serialTask;
    private final PeerBudget budget;
    private final InFlightAppends inFlightAppends;
    private final HeartbeatSender heartbeats;
    private final InstallSnapshotSender installSnapshots;
    private final AppendEntriesRequestFactory requests;
    private final HistorySender history;
    private final FollowerListing listing;
    private final AppendResponseHandler responses;
    private final Queue<Event> events = new ConcurrentLinkedQueue<>();

    private boolean awake;

    public PipelinedAppender(
            RaftServer.Division server, LeaderState leaderState, FollowerInfo follower, AppenderContext context) {
        super(server, leaderState, follower);
        this.context = context;
        this.group = server.getMemberId().getGroupId().getUuid();
        this.serialTask = context.turns().register(this::runOnce);
        this.budget = context.budgetOf(follower.getId());
        this.inFlightAppends = new InFlightAppends(context.requestsInFlightMax(), context.bytesInFlightMax(), budget);
        this.requests = new AppendEntriesRequestFactory(this);
        this.history = new HistorySender(this);
        this.listing = new FollowerListing(this, context.appenders().hostOf(follower.getId()));
        this.installSnapshots = new InstallSnapshotSender(this, listing);
        this.heartbeats = new HeartbeatSender(this, context, listing);
        this.responses =
                new AppendResponseHandler(this, context, inFlightAppends, heartbeats, installSnapshots, listing);
    }

    HistorySender history() {
        return history;
    }

    UUID group() {
        return group;
    }

    @Override
    public void start() {
        if (RemovedFollowerCheck.dropIfRemoved(this)) {
            return;
        }
        context.appenders().add(this);
        serialTask.schedule();
    }

    @Override
    public CompletableFuture<LifeCycle.State> stopAsync() {
        CompletableFuture<LifeCycle.State> stopped = super.stopAsync();
        context.appenders().remove(this);
        serialTask.schedule();
        return stopped;
    }

    /** Never called: there is no daemon. */
    @Override
    public void run() {
        throw new IllegalStateException(this + " has no thread of its own");
    }

    @Override
    public void notifyLogAppender() {
        serialTask.schedule();
    }

    @Override
    public void appended(long index) {
        // Earlier entries may have to be read from the disk.
        if (getFollower().getNextIndex() != index || !serialTask.tryRunInline(this::runOnce)) {
            serialTask.schedule();
        }
    }

    @Override
    public void triggerHeartbeat() {
        heartbeats.request();
        serialTask.schedule();
    }

    /**
     * Returns the id of the next request. The caller, a ReadIndex round of ours or of Ratis, then waits for a response
     * with at least that id, so the appender stays awake until it has one. The heartbeat that the caller triggers is not
     * enough: it may be lost, and Ratis triggers it before it asks for the id.
     */
    @Override
    public long getCallId() {
        long call = peekCallId();
        heartbeats.awaitResponseFrom(call);
        serialTask.schedule();
        return call;
    }

    /** All appenders share one sequence, so a response from an earlier term is never mistaken for a current one. */
    long peekCallId() {
        return context.callIds().peek();
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return Comparator.naturalOrder();
    }

    @Override
    public boolean hasPendingDataRequests() {
        return !inFlightAppends.isEmpty();
    }

    @Override
    public boolean isMonitored() {
        return listing.isMonitored();
    }

    // Events from other threads.

    public void onAppendEntriesReply(AppendEntriesReplyProto reply) {
        enqueue(() -> responses.onReply(reply));
    }

    public void onInstallSnapshotReply(long call, InstallSnapshotReplyProto reply) {
        enqueue(() -> installSnapshots.onReply(call, reply));
    }

    /** Reports that the follower responded to a request with an error. */
    public void onRequestFailed(long call, String why) {
        enqueue(() -> responses.onFailure(call, why));
    }

    /** Reports that requests sent over the bulk lane may have been lost. */
    public void connectionLost() {
        enqueue(responses::resendAll);
    }

    public void connected() {
        enqueue(responses::resume);
    }

    void enqueue(Event event) {
        events.add(event);
        serialTask.schedule();
    }

    /**
     * Handles one tick of the heartbeat scheduler. If a heartbeat is due, it is added to the batch for this follower.
     * If the serial task is running, it sends its own heartbeat afterward.
     *
     * @param periodic whether the periodic heartbeats are due on this tick
     */
    void tick(boolean periodic, List<AppendEntriesRequestProto> due) {
        if (!serialTask.tryRunInline(() -> tickInline(periodic, due)) && periodic) {
            triggerHeartbeat();
        }
    }

    private void tickInline(boolean periodic, List<AppendEntriesRequestProto> due) {
        try {
            if (isRunning()) {
                tickRunning(periodic, due);
            } else {
                clearPending();
            }
        } catch (IllegalStateException failure) {
            if (isRunning()) {
                throw failure;
            } // otherwise the member has just closed its log
        }
    }

    private void tickRunning(boolean periodic, List<AppendEntriesRequestProto> due) {
        responses.expire();
        if (periodic) {
            checkLearner();
        }
        if (waitsForConnection()) {
            return;
        }
        boolean idle = listing.confirm() && listing.isUpToDate() && inFlightAppends.isEmpty() && heartbeats.mayStop();
        heartbeats.onTick(periodic && !idle).ifPresent(due::add);
        if (hasAppendEntries() || !events.isEmpty()) {
            serialTask.schedule();
        } else if (idle) {
            setAwake(false);
        }
    }

    /** Returns whether the follower's host has no connection. The appender then hibernates, unless a timeout needs its ticks. */
    private boolean waitsForConnection() {
        if (!context.appenders().isDisconnected(getFollowerId())) {
            return false;
        }
        setAwake(!inFlightAppends.isEmpty() || getLeaderState().isFollowerBootstrapping(getFollower()));
        return true;
    }

    /**
     * Makes Ratis check a learner's progress (Raft dissertation, §4.2.1). Ratis does that itself only when the learner
     * accepts entries or the group is idle. In a busy group it would never give up on an unresponsive learner, and no
     * other membership change can start until it does.
     */
    private void checkLearner() {
        if (getLeaderState().isFollowerBootstrapping(getFollower())) {
            getLeaderState().onFollowerSuccessAppendEntries(getFollower());
        }
    }

    // The serial task.

    private void runOnce() {
        setAwake(true);
        processEvents();
        if (!isRunning()) {
            clearPending();
            return;
        }
        if (waitsForConnection()) {
            return;
        }
        try {
            heartbeats.sendIfUrgent();
            if (responses.isPaused()) {
                return;
            }
            TermIndex firstAvailable = continuesAtLogStart() ? null : shouldNotifyToInstallSnapshot();
            if (firstAvailable != null) {
                installSnapshots.send(firstAvailable);
            } else {
                sendEntries();
            }
        } catch (IOException | RuntimeException failure) {
            if (isRunning()) {
                LOG.warn("{} could not send", this, failure);
                responses.pause();
            }
        }
    }

    /**
     * Returns whether the follower's snapshot ends immediately before the leader's log. If the entry before the first
     * one is purged, Ratis wants to send InstallSnapshot, to which the follower would give the same response forever.
     * It needs the first entry instead.
     */
    private boolean continuesAtLogStart() {
        long next = getFollower().getNextIndex();
        return next == getRaftLog().getStartIndex() && installSnapshots.continuesAt(next);
    }

    private void processEvents() {
        for (Event event = events.poll(); event != null; event = events.poll()) {
            event.happened();
        }
    }

    private void clearPending() {
        inFlightAppends.clear();
        heartbeats.clear();
        listing.remove();
        setAwake(false);
    }

    private void setAwake(boolean wanted) {
        if (awake != wanted) {
            awake = wanted;
            context.appenders().setAwake(this, wanted);
        }
    }

    private void sendEntries() throws IOException {
        if (!hasAppendEntries() || !inFlightAppends.hasCapacity() || !budget.hasCapacity(serialTask)) {
            return;
        }
        HardStateCheck.requireDurable(getServer());
        FollowerInfo follower = getFollower();
        long next = follower.getNextIndex();
        TermIndex previous = getPrevious(next);
        if (previous == null && next > RaftLog.LEAST_VALID_LOG_INDEX && !installSnapshots.continuesAt(next)) {
            return; // purged meanwhile; the next tick sends InstallSnapshot
        }
        Timestamp now = Timestamp.currentTime();
        List<LogEntryProto> entries =
                AppendEntriesReader.read(getRaftLog(), next, ENTRIES_PER_REQUEST_MAX, Message.BATCH_BYTES_MAX);
        if (entries.isEmpty()) {
            return;
        }
        long call = context.callIds().next();
        AppendEntriesRequestProto request = history.addTo(requests.create(entries, previous, call));
        long last = next + entries.size() - 1;
        Sent sent = new Sent(next - 1, last, request.getSerializedSize(), now);
        inFlightAppends.add(call, sent);
        follower.increaseNextIndex(last + 1);
        follower.updateLastRpcSendTime(false);
        heartbeats.onEntriesSent();
        if (!context.wire().send(follower.getId(), Message.of(MessageType.APPEND, group, call, request))) {
            responses.resendAll();
            responses.pause();
        } else if (hasAppendEntries() && inFlightAppends.hasCapacity()) {
            serialTask.schedule(); // at the end of the queue, for fairness
        }
    }

    /** Steps down if the term is later than the leader's. */
    void stepDownIfStale(long term) {
        context.runBlocking(() -> {
            boolean _ = onFollowerTerm(term);
        });
    }

    /** Sends InstallSnapshot. Ratis builds the request under the member's lock, so this runs on a blocking thread. */
    void sendInstallSnapshot(long call, TermIndex firstAvailable) throws IOException {
        HardStateCheck.requireDurable(getServer());
        getFollower().updateLastRpcSendTime(false);
        context.runBlocking(() -> {
            if (!isRunning()) {
                return;
            }
            try {
                MessageLite installSnapshot = history.addTo(newInstallSnapshotNotificationRequest(firstAvailable));
                boolean _ = context.wire()
                        .send(getFollowerId(), Message.of(MessageType.SNAPSHOT_NOTICE, group, call, installSnapshot));
            } catch (IOException | IllegalStateException ended) {
                LOG.info("{} did not send InstallSnapshot: {}", this, ended.toString());
            }
        });
    }

    /** Returns the entry that a heartbeat checks for. Entries in flight may arrive after it, so then there is none. */
    @Nullable
    TermIndex previousForHeartbeat() {
        return inFlightAppends.isEmpty() ? getPrevious(getFollower().getNextIndex()) : null;
    }

    long nextCallId() {
        return context.callIds().next();
    }

    long tickMillis() {
        return context.tickMillis();
    }
}
