package io.flotilla.raftlog.raft.ratis;

import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.StoppedMember;
import java.io.IOException;
import org.apache.ratis.server.RaftServer;

/** Classifies why a member has stopped. The exception's type tells the repair code what to do. */
final class StopReasons {
    private static final int CAUSES_MAX = 16;

    private StopReasons() {}

    /** Returns the reason for a member whose thread or task has thrown. */
    static IOException ofThread(Thread thread, Throwable failure) {
        String reason = "a task on thread " + thread.getName() + " ended with an internal error: " + failure;
        return isDiskFailure(failure) ? new IOException(reason, failure) : new StoppedMember(reason, failure);
    }

    private static boolean isDiskFailure(Throwable failure) {
        Throwable cause = failure;
        for (int i = 0; i < CAUSES_MAX && cause != null; i++) {
            if (cause instanceof IOException) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }

    /**
     * Returns the reason for a member that Ratis has stopped. A removed member can rejoin with empty hard state. Any
     * other can reopen its files, because Ratis would have reported a disk failure earlier. A removed member may not
     * know yet that its removal is committed, so a rejoining member first requests that from the leader. A member that
     * was offline during its removal still has the old configuration; it becomes a candidate, and the leader tells it
     * to shut down.
     */
    static IOException ofRatis(GroupId id, RaftServer.Division stopped) {
        boolean isPeer = stopped.getRaftConf().getCurrentPeers().stream()
                .anyMatch(peer -> peer.getId().equals(stopped.getId()));
        return isPeer && !stopped.getInfo().isCandidate()
                ? new StoppedMember("Ratis stopped the member of group " + id + " " + whatStoppedIt(stopped))
                : new DamagedMember("the member of group " + id + " stopped, since it was removed from the group");
    }

    /** Ratis only logs the cause. If it can, it applies all committed entries before it stops. */
    private static String whatStoppedIt(RaftServer.Division stopped) {
        long applied = stopped.getInfo().getLastAppliedIndex();
        long committed = stopped.getRaftLog().getLastCommittedIndex();
        return applied < committed
                ? "when it could not continue after entry " + applied + " of " + committed
                        + " committed ones; the line \"caught a Throwable\" before this one in the log has the cause"
                : "because of an internal error; the line \"hit exception\" before this one in the log has the cause";
    }
}
