package io.flotilla.raftlog.raft.ratis.replication;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.Timestamp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends InstallSnapshot to a follower that needs entries the leader has purged (Raft dissertation, §5.1). The request
 * carries no data: the follower fetches the files itself, and the request is repeated until it reports that it has
 * installed them.
 *
 * <p>Threading: confined to the appender's serial task.
 */
final class InstallSnapshotSender {
    private static final Logger LOG = LoggerFactory.getLogger(InstallSnapshotSender.class);
    private static final long NONE = -1;

    private final PipelinedAppender appender;
    private final FollowerListing listing;

    /** The first call since the last accepted response. Later calls do not replace it, because a response may take longer than a tick. */
    private long firstCall = NONE;

    private Timestamp sentAt = Timestamp.currentTime();
    private long lastLogged = NONE;

    /**
     * The last index of the snapshot that the follower reported. Reset after a failure, because it may have lost it.
     */
    private long followerSnapshotIndex = NONE;

    InstallSnapshotSender(PipelinedAppender appender, FollowerListing listing) {
        this.appender = appender;
        this.listing = listing;
    }

    /** Sends the request, at most once per tick of the heartbeat scheduler for the same log start. */
    void send(TermIndex firstAvailable) throws IOException {
        boolean first = lastLogged != firstAvailable.getIndex();
        if (!first && sentAt.elapsedTimeMs() < appender.tickMillis()) {
            return;
        }
        if (first) {
            lastLogged = firstAvailable.getIndex();
            LOG.info("{} notifies the follower at {} to fetch files up to {}", appender, next(), firstAvailable);
        }
        long call = appender.nextCallId();
        if (firstCall == NONE) {
            firstCall = call;
        }
        sentAt = Timestamp.currentTime();
        appender.sendInstallSnapshot(call, firstAvailable);
    }

    void reset() {
        firstCall = NONE;
        followerSnapshotIndex = NONE;
    }

    /**
     * Returns whether the index directly follows the follower's snapshot, so that it needs no previous entry in the
     * log.
     */
    boolean continuesAt(long next) {
        return followerSnapshotIndex != NONE && next == followerSnapshotIndex + 1;
    }

    /**
     * @param answered the response's call id; one before {@link #firstCall} is ignored, because it may be out of date
     */
    void onReply(long answered, InstallSnapshotReplyProto reply) {
        if (firstCall == NONE || answered < firstCall || !appender.isRunning()) {
            return;
        }
        firstCall = NONE;
        FollowerInfo follower = appender.getFollower();
        if (reply.getResult() == InstallSnapshotResult.NOT_LEADER) {
            appender.stepDownIfStale(reply.getTerm());
            return;
        }
        listing.recordResponse();
        switch (reply.getResult()) {
            case SUCCESS -> follower.setAttemptedToInstallSnapshot();
            case ALREADY_INSTALLED -> onInstalled(follower, reply.getSnapshotIndex());
            case SNAPSHOT_INSTALLED -> {
                onInstalled(follower, reply.getSnapshotIndex());
                if (reply.getSnapshotIndex() + 1 >= appender.getRaftLog().getStartIndex()) {
                    notifyStateMachine(InstallSnapshotResult.SUCCESS, reply.getSnapshotIndex());
                }
            }
            case SNAPSHOT_UNAVAILABLE -> {
                follower.setAttemptedToInstallSnapshot();
                notifyStateMachine(InstallSnapshotResult.SNAPSHOT_UNAVAILABLE, RaftLog.INVALID_LOG_INDEX);
                resumeFromLog(follower);
            }
            case IN_PROGRESS -> {}
            default -> LOG.warn("{} received the unexpected result {}", appender, reply.getResult());
        }
        appender.notifyLogAppender();
    }

    private void onInstalled(FollowerInfo follower, long snapshotIndex) {
        LOG.info("{}: the follower has fetched files up to {}", appender, snapshotIndex);
        follower.setSnapshotIndex(snapshotIndex);
        follower.setAttemptedToInstallSnapshot();
        appender.getLeaderState().onFollowerCommitIndex(follower, snapshotIndex);
        follower.updateNextIndex(snapshotIndex + 1);
        followerSnapshotIndex = snapshotIndex;
    }

    /**
     * Resumes replication for a follower that needs no snapshot: it has applied the log's first entry, but its
     * responses were lost. Its response to the next entries reveals its position. If it is still too far behind, it
     * gets InstallSnapshot again.
     */
    private void resumeFromLog(FollowerInfo follower) {
        RaftLog log = appender.getRaftLog();
        if (log.getStartIndex() > RaftLog.LEAST_VALID_LOG_INDEX) {
            follower.updateNextIndex(Math.min(log.getStartIndex() + 1, log.getNextIndex()));
        }
    }

    private void notifyStateMachine(InstallSnapshotResult result, long index) {
        appender.getServer()
                .getStateMachine()
                .event()
                .notifySnapshotInstalled(result, index, appender.getFollower().getPeer());
    }

    private long next() {
        return appender.getFollower().getNextIndex();
    }
}
