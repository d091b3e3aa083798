package io.flotilla.raftlog.raft.ratis.replication;

import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.ratis.history.HistoryCheck;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Adds the summary for the {@link HistoryCheck} to one follower's requests, until the follower has accepted an entry of the
 * leader's term. It starts again whenever the follower may have restarted.
 *
 * <p>Threading: confined to the appender's serial task, except for InstallSnapshot requests, which always get a summary.
 */
final class HistorySender {
    private final LogAppender appender;

    /** The leader's term, and an index from which all entries are of that term. */
    private final LogPosition own;

    /** Unlike {@code matchIndex}, this leaves out snapshots, which a follower reports before it has installed them. */
    private volatile long acknowledged = RaftLog.INVALID_LOG_INDEX;

    private boolean accepted;

    /** Must be called under the leader's lock. */
    HistorySender(LogAppender appender) {
        this.appender = appender;
        this.own = new LogPosition(
                appender.getServer().getInfo().getCurrentTerm(),
                appender.getRaftLog().getNextIndex());
    }

    /** @param request starts at the follower's {@code nextIndex} */
    AppendEntriesRequestProto addTo(AppendEntriesRequestProto request) throws IOException {
        return accepted
                ? request
                : request.toBuilder()
                        .setServerRequest(summarize(request.getServerRequest(), request.getEntriesCount()))
                        .build();
    }

    InstallSnapshotRequestProto addTo(InstallSnapshotRequestProto request) throws IOException {
        return request.toBuilder()
                .setServerRequest(summarize(request.getServerRequest(), 0))
                .build();
    }

    private RaftRpcRequestProto summarize(RaftRpcRequestProto header, int entries) throws IOException {
        long previous = appender.getFollower().getNextIndex() - 1;
        return HistoryCheck.of(appender.getServer()).summarize(header, own, acknowledged, previous, previous + entries);
    }

    void onAcknowledged(long index) {
        accepted |= index >= own.index();
        if (index > acknowledged) {
            acknowledged = index;
        }
    }

    void reset() {
        accepted = false;
    }
}
