package io.flotilla.metadata;

import io.flotilla.raftlog.raft.PeerId;
import java.util.List;

/**
 * The voters of the metadata quorum.
 *
 * @param voters the committed configuration that a leader last reported; empty before the first report
 * @param target the desired voters; empty if no change is needed
 */
public record MetadataVoters(List<PeerId> voters, List<PeerId> target) {
    public static final MetadataVoters UNKNOWN = new MetadataVoters(List.of(), List.of());

    public MetadataVoters {
        voters = List.copyOf(voters);
        target = List.copyOf(target);
    }

    /** Returns whether a peer should become or remain a voter. */
    public boolean wants(PeerId peer) {
        return target.isEmpty() ? voters.contains(peer) : target.contains(peer);
    }

    /** Whether a broker still votes. */
    public boolean isOn(int brokerId) {
        return voters.stream().anyMatch(voter -> voter.nodeId() == brokerId);
    }

    /** The same voters, in whatever order, with the same target. */
    public boolean sameAs(MetadataVoters other) {
        return PartitionAssignment.sameMembers(voters, other.voters)
                && PartitionAssignment.sameMembers(target, other.target);
    }
}
