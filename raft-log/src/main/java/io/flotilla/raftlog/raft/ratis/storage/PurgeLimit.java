package io.flotilla.raftlog.raft.ratis.storage;

import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.ratis.files.LogFile;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Computes how much of a group's log can be discarded after a checkpoint (Raft dissertation, chapter 5). The function
 * is pure.
 */
public final class PurgeLimit {
    private static final long NOTHING = -1;

    private PurgeLimit() {}

    /**
     * Returns the last index that is needed neither by this member after a restart nor by a peer whose lag is within a
     * budget. A peer that lags further catches up through InstallSnapshot.
     *
     * <p>The checkpoint's own entry is kept. The log then always reaches the checkpoint, which {@link LostEntriesCheck}
     * relies on, and a peer that continues after the checkpoint finds its previous entry.
     *
     * @param checkpointIndex the index of this member's durable checkpoint, -1 for none
     * @param peers every peer of the latest configuration
     * @param committed the highest index that each peer is known to have committed durably
     * @param files the log's files, oldest first
     * @param keptBytesMax the most bytes of files that are kept only for peers
     */
    public static OptionalLong of(
            long checkpointIndex,
            Collection<PeerId> peers,
            Map<PeerId, Long> committed,
            List<LogFile> files,
            long keptBytesMax) {
        long neededByPeers = checkpointIndex;
        for (PeerId peer : peers) {
            neededByPeers = Math.min(neededByPeers, committed.getOrDefault(peer, NOTHING));
        }
        long limit = Math.max(neededByPeers - 1, lastBeyond(keptBytesMax, checkpointIndex, files));
        return limit >= 0 ? OptionalLong.of(limit) : OptionalLong.empty();
    }

    /**
     * Returns the last index of the newest file that exceeds the budget, counting back from the checkpoint; -1 for
     * none.
     */
    private static long lastBeyond(long keptBytesMax, long checkpointIndex, List<LogFile> files) {
        long kept = 0;
        for (int i = files.size() - 1; i >= 0; i--) {
            LogFile file = files.get(i);
            if (file.isOpen() || file.last() >= checkpointIndex) {
                continue; // it holds the checkpoint's entry or later ones
            }
            kept += file.bytes();
            if (kept > keptBytesMax) {
                return file.last();
            }
        }
        return NOTHING;
    }
}
