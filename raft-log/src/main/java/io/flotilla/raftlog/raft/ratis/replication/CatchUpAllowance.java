package io.flotilla.raftlog.raft.ratis.replication;

import io.flotilla.raftlog.raft.PeerId;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The log that a leader keeps while a follower fetches a snapshot and then the entries after it. Without it,
 * a follower never reaches a log that is replaced faster than the shortest fetch takes.
 *
 * <p>Threading: thread-safe.
 */
public final class CatchUpAllowance {
    /** It takes no disk space: the write-ahead log has a fixed size, and sideloaded entries are in the segments. */
    static final long BYTES = 512L << 20;

    private final Set<PeerId> catchingUp = new HashSet<>();

    /**
     * Returns the bytes to keep at a checkpoint; 0 if no follower is catching up.
     *
     * @param matchIndexes of the followers that respond
     * @param firstIndex of the leader's log
     */
    public synchronized long bytesAt(long checkpointIndex, long firstIndex, Map<PeerId, Long> matchIndexes) {
        catchingUp.retainAll(matchIndexes.keySet());
        matchIndexes.forEach((follower, matchIndex) -> {
            if (matchIndex + 1 < firstIndex) {
                catchingUp.add(follower);
            } else if (matchIndex >= checkpointIndex) {
                catchingUp.remove(follower);
            }
        });
        return catchingUp.isEmpty() ? 0 : BYTES;
    }
}
