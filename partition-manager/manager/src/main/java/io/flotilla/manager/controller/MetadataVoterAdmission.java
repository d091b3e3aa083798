package io.flotilla.manager.controller;

import io.flotilla.manager.MembershipChange;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Decides, on the metadata leader, whether a broker's request to become a metadata voter is granted. */
public final class MetadataVoterAdmission {
    private MetadataVoterAdmission() {}

    /**
     * Returns the next voters when a peer asks to become one. A nominated peer is admitted as {@link MembershipChange}
     * describes, and may have to ask again. Another peer is added if its broker was a voter before its disk was wiped,
     * or if there are fewer voters than seeds. {@link MetadataVoterSteps} removes the broker's former peer.
     *
     * @param voters the current voters
     * @param seeds the number of seeds that the peer's broker is configured with, if it is one of them; otherwise 0
     * @param leader never removed, since it performs the change
     * @param silent unresponsive voters, which are removed first
     * @throws Refused with CONFLICT if the peer must not be a voter
     */
    public static List<PeerId> admit(
            PeerId joining, List<PeerId> voters, MetadataImage image, int seeds, PeerId leader, Set<PeerId> silent) {
        List<PeerId> target = image.metadataVoters().target();
        if (voters.contains(joining)) {
            return voters;
        }
        if (target.contains(joining)) {
            return MembershipChange.admit(joining, voters, target, leader, silent);
        }
        boolean leaving = image.broker(joining.nodeId())
                .filter(broker -> broker.status().leaving())
                .isPresent();
        boolean inItsFormerPlace = voters.stream().anyMatch(voter -> voter.nodeId() == joining.nodeId());
        if (leaving || (!inItsFormerPlace && voters.size() >= seeds)) {
            throw new Refused(
                    ErrorCode.CONFLICT,
                    "peer " + joining + " is not assigned to vote on the metadata, whose voters are " + voters
                            + (target.isEmpty() ? "" : " and will be " + target),
                    Map.of("peer", joining.value()));
        }
        return Stream.concat(voters.stream(), Stream.of(joining)).toList();
    }
}
