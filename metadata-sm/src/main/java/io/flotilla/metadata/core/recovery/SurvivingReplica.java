package io.flotilla.metadata.core.recovery;

import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;

/**
 * A replica on a broker that responds during a cluster recovery.
 *
 * @param open whether its Raft member runs
 * @param last its last entry, committed or not; the term is 0 if the log is empty after a checkpoint
 * @param voters its latest Raft configuration
 */
public record SurvivingReplica(
        PeerId peer,
        PartitionId partition,
        int incarnation,
        boolean open,
        LogPosition last,
        long highWatermark,
        List<PeerId> voters) {
    public SurvivingReplica {
        voters = List.copyOf(voters);
    }

    boolean hasEntries() {
        return open && !last.isNone();
    }

    /** Returns the replica whose log is more up to date (Raft dissertation, §3.6.1), and this one if they are equal. */
    SurvivingReplica orNewer(SurvivingReplica other) {
        boolean termsDecide = last.term() != other.last.term() && last.term() > 0 && other.last.term() > 0;
        boolean isNewer = termsDecide ? other.last.term() > last.term() : other.last.index() > last.index();
        return isNewer ? other : this;
    }
}
