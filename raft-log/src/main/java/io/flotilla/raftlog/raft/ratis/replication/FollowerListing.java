package io.flotilla.raftlog.raft.ratis.replication;

import static java.util.Objects.requireNonNull;

import io.flotilla.raftlog.raft.ratis.liveness.FollowerHost;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.server.impl.RatisInternals;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether one follower of one group is listed in the heartbeats between the hosts. It is listed after it has
 * accepted a request of this leader, and until its host rejects it or a request fails.
 *
 * <p>Threading: confined to the appender's serial task, except for {@link #isMonitored} and the host's callbacks.
 */
final class FollowerListing implements FollowerHost.Appender {
    private final PipelinedAppender appender;
    private final FollowerHost host;
    private final long term;

    private FollowerHost.@Nullable Listing listing;
    private volatile boolean confirmed;

    /** Responses to earlier calls may come from a member that has stopped since. */
    private long firstCall;

    /** The first call that was sent after the follower last acknowledged entries. */
    private long firstCallAfterMatch;

    /** Unlike Ratis's value, this goes back when the follower restarts. */
    private long followerCommit = RaftLog.INVALID_LOG_INDEX;

    /** Must be called under the leader's lock. */
    FollowerListing(PipelinedAppender appender, FollowerHost host) {
        this.appender = appender;
        this.host = host;
        this.term = appender.getServer().getInfo().getCurrentTerm();
    }

    void onSuccess(AppendEntriesReplyProto reply) {
        if (!reply.getIsHearbeat()) {
            firstCallAfterMatch = appender.peekCallId();
        }
        if (reply.getServerReply().getCallId() < firstCall) {
            return;
        }
        // Ratis reports the index that it was asked to commit, even if it has committed less because it was still
        // syncing. So the report counts only up to what the follower had acknowledged before it handled the request.
        long matchIndex = appender.getFollower().getMatchIndex();
        if (!reply.getIsHearbeat()) {
            followerCommit = Math.max(followerCommit, Math.min(reply.getFollowerCommit(), reply.getMatchIndex()));
        } else if (reply.getServerReply().getCallId() >= firstCallAfterMatch) {
            followerCommit = Math.max(followerCommit, Math.min(reply.getFollowerCommit(), matchIndex));
        }
        if (listing == null && !appender.getLeaderState().isFollowerBootstrapping(appender.getFollower())) {
            listing = host.list(appender.group(), term, this).orElse(null);
        }
    }

    /** Returns whether the heartbeats between the hosts count as those of this follower. */
    boolean confirm() {
        boolean accepted = listing != null && listing.isConfirmed();
        if (accepted && !confirmed) {
            RatisInternals.replaceLastResponse(appender.getFollower(), host.lastResponse());
            confirmed = true;
        }
        return accepted;
    }

    /** Returns whether the follower has the whole log and knows what is committed. */
    boolean isUpToDate() {
        RaftLog log = appender.getRaftLog();
        return appender.getFollower().getMatchIndex() + 1 >= log.getNextIndex()
                && followerCommit >= log.getLastCommittedIndex();
    }

    /** Goes back to the group's own heartbeats. */
    void remove() {
        appender.history().reset();
        if (listing != null) {
            listing.remove();
            listing = null;
        }
        firstCall = appender.peekCallId();
        followerCommit = RaftLog.INVALID_LOG_INDEX;
        if (confirmed) {
            Timestamp last =
                    Collections.min(List.of(requireNonNull(host.lastResponse().get()), Timestamp.currentTime()));
            RatisInternals.replaceLastResponse(appender.getFollower(), new AtomicReference<>(last));
            confirmed = false;
            RatisInternals.wakeLeader(appender.getServer());
        }
    }

    /** Records that the follower has responded. Setting the host's time would end the grace period of all its groups. */
    void recordResponse() {
        if (!sharesResponseTime()) {
            appender.getFollower().updateLastRpcResponseTime();
        }
    }

    /** Returns whether the time of the last response is that of the host, which alone may set it. */
    boolean sharesResponseTime() {
        return confirmed;
    }

    boolean isMonitored() {
        return confirmed && !host.isSilent();
    }

    @Override
    public void rejected() {
        appender.enqueue(this::remove);
    }

    @Override
    public void silent() {
        RatisInternals.wakeLeader(appender.getServer());
    }
}
