package io.flotilla.raftlog.raft.ratis.replication;

import io.flotilla.raftlog.raft.ratis.storage.HardStateCheck;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.impl.HostedStateMachine;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when one follower of one group needs a heartbeat, and builds it.
 *
 * <p>Threading: confined to the appender's serial task, except for {@link #request} and {@link #awaitResponseFrom}.
 */
final class HeartbeatSender {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatSender.class);

    /** After this many heartbeat intervals, a heartbeat without a response counts as lost. */
    private static final int BACKLOG_HEARTBEATS_MAX = 8;

    /** A follower that gets entries between all ticks gets a heartbeat only on every so many ticks. */
    private static final int BUSY_TICKS_MAX = 8;

    private static final long NO_CALL = -1;

    private final PipelinedAppender appender;
    private final AppenderContext context;
    private final FollowerListing listing;
    private final boolean announcesCommits;
    private final PendingHeartbeats pending = new PendingHeartbeats();
    private final AtomicLong awaitedCall = new AtomicLong(NO_CALL);
    private volatile boolean requested;
    private long countedCall = NO_CALL;
    private boolean entriesSentSince;
    private boolean entriesSentSinceTick;
    private int busyTicks;
    private @Nullable Timestamp unansweredSince;
    private long announcedCommit = RaftLog.INVALID_LOG_INDEX;

    HeartbeatSender(PipelinedAppender appender, AppenderContext context, FollowerListing listing) {
        this.appender = appender;
        this.context = context;
        this.listing = listing;
        this.announcesCommits = context.announcesCommits()
                || (appender.getServer().getStateMachine() instanceof HostedStateMachine machine
                        && machine.announcesCommits());
    }

    /** Asks for a heartbeat in the appender's next run. */
    void request() {
        requested = true;
    }

    /** Keeps the periodic heartbeats going until the leader has seen a response to this call or a later one. */
    void awaitResponseFrom(long call) {
        awaitedCall.accumulateAndGet(call, Math::max);
    }

    /** Returns whether a heartbeat has followed the last entries, and nobody waits for a response. */
    boolean mayStop() {
        return !entriesSentSince && !isAwaited();
    }

    private boolean isAwaited() {
        return countedCall < awaitedCall.get();
    }

    /** Returns the heartbeat for a tick of the scheduler, if one is due. */
    Optional<AppendEntriesRequestProto> onTick(boolean periodic) {
        boolean due = !isBusy() && (periodic || lacksCommit()) && (isAwaited() || !isBacklogged());
        return requested || due ? next() : Optional.empty();
    }

    /**
     * Counts a tick, and returns whether its heartbeat is not needed: the next entries carry the commit index, and the
     * hosts' heartbeats prevent an election. Only the peers' commit indexes, which limit purging, still need some.
     */
    private boolean isBusy() {
        boolean busy = entriesSentSinceTick && listing.sharesResponseTime() && !isAwaited();
        entriesSentSinceTick = false;
        return busy && ++busyTicks < BUSY_TICKS_MAX;
    }

    /** Sends a heartbeat that cannot wait for a tick. */
    void sendIfUrgent() {
        if (announceCommit() || requested) {
            next().ifPresent(request -> context.sendHeartbeats(appender.getFollowerId(), List.of(request)));
        }
    }

    void onEntriesSent() {
        entriesSentSince = true;
        entriesSentSinceTick = true;
    }

    /** Returns when the heartbeat was sent, or null if the call is no pending heartbeat. */
    @Nullable
    Timestamp onReply(long call) {
        Timestamp sentAt = pending.remove(call);
        if (sentAt != null) {
            unansweredSince = null;
        }
        return sentAt;
    }

    /** Reports that the leader has seen the response to a call, with or without entries. */
    void onCounted(long call) {
        countedCall = Math.max(countedCall, call);
    }

    void onFailure(long call) {
        pending.remove(call);
    }

    void clear() {
        pending.clear();
    }

    /** Returns whether the follower's host is alive but has yet to get to the last heartbeat. More would only add to its queue. */
    private boolean isBacklogged() {
        Timestamp since = unansweredSince;
        return listing.sharesResponseTime()
                && since != null
                && since.elapsedTimeMs() < BACKLOG_HEARTBEATS_MAX * context.heartbeatMillis();
    }

    /** Returns whether the follower has all entries and needs a heartbeat to learn that they are committed. */
    private boolean lacksCommit() {
        FollowerInfo follower = appender.getFollower();
        return !appender.hasPendingDataRequests()
                && !appender.hasAppendEntries()
                && follower.getCommitIndex() < appender.getRaftLog().getLastCommittedIndex()
                && follower.getLastRpcResponseTime().elapsedTimeMs() < context.heartbeatMillis() * 2;
    }

    /**
     * Returns whether a heartbeat must carry a new commit index now. Ratis schedules the appenders whenever it commits.
     * Each index is announced once; if that heartbeat is lost, the next tick repeats it.
     */
    private boolean announceCommit() {
        if (!announcesCommits) {
            return false;
        }
        long committed = appender.getRaftLog().getLastCommittedIndex();
        if (committed <= announcedCommit || !lacksCommit()) {
            return false;
        }
        announcedCommit = committed;
        return true;
    }

    private Optional<AppendEntriesRequestProto> next() {
        requested = false;
        try {
            HardStateCheck.requireDurable(appender.getServer());
            FollowerInfo follower = appender.getFollower();
            long call = appender.nextCallId();
            pending.add(call, Timestamp.currentTime());
            AppendEntriesRequestProto request = appender.getLeaderState()
                    .newAppendEntriesRequestProto(follower, List.of(), appender.previousForHeartbeat(), call);
            follower.updateLastRpcSendTime(true);
            entriesSentSince = false;
            busyTicks = 0;
            unansweredSince = Timestamp.currentTime();
            return Optional.of(appender.history().addTo(request));
        } catch (IOException | RuntimeException failure) {
            if (appender.isRunning()) {
                LOG.warn("{} could not create a heartbeat", appender, failure);
            }
            return Optional.empty();
        }
    }
}
