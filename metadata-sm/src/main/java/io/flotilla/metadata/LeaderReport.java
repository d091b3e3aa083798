package io.flotilla.metadata;

import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;

/**
 * A broker's report that it leads a partition.
 *
 * @param epoch its leader epoch (Raft term), 1 or more
 * @param brokerId the leader
 * @param voters the voters of the committed configuration; empty if there is none or the broker does not report them
 * @param incarnation the incarnation whose group it leads
 * @param recoveredEndOffset the log end offset with which that incarnation began, in the first report after a recovery;
 *     otherwise 0
 */
public record LeaderReport(
        PartitionId partition, int epoch, int brokerId, List<PeerId> voters, int incarnation, long recoveredEndOffset) {
    public LeaderReport {
        voters = List.copyOf(voters);
    }

    /** Creates the report for a partition that was never recovered. */
    public LeaderReport(PartitionId partition, int epoch, int brokerId, List<PeerId> voters) {
        this(partition, epoch, brokerId, voters, 0, 0);
    }
}
