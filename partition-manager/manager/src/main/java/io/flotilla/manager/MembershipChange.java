package io.flotilla.manager;

import com.google.errorprone.annotations.CheckReturnValue;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.raft.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Moves a group's voters toward their target by single-server membership changes, each started by the leader:
 *
 * <ol>
 *   <li>A target peer that has a replica asks to become a voter, and replaces a voter that is to leave. An unresponsive
 *       voter is removed first, so that it does not enlarge the quorum. A responsive one is removed afterwards, so that
 *       the number of working voters never drops. A group thus has at most one voter more than its target. With two
 *       voters neither is removed first, since a committed entry might be on one voter alone.
 *   <li>When all target peers are voters, the surplus voters are removed.
 *   <li>A leader that is to leave transfers its leadership to a voter that stays, which then removes it.
 * </ol>
 *
 * <p>Two voters never change at once. Any majority of the old voters must overlap any majority of the new ones
 * (Ongaro's dissertation, 4.1), because the consensus library completes a transition that a new leader finds in its log
 * without committing it under the old voters.
 */
@CheckReturnValue
public final class MembershipChange {
    private MembershipChange() {}

    /**
     * Returns the next voters when a peer asks to become one. Either they include the peer, or a leaving voter is
     * removed and the peer must ask again.
     *
     * @param voters the current voters
     * @param leader never removed, since it performs the change
     * @param silent unresponsive voters, which are removed first
     * @throws Refused with INVALID_REQUEST if the peer is not assigned a replica
     */
    public static List<PeerId> admit(
            PeerId joining, List<PeerId> voters, PartitionAssignment assigned, PeerId leader, Set<PeerId> silent) {
        if (!assigned.wanted().contains(joining)) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "peer " + joining + " is not assigned a replica of partition " + assigned.partition()
                            + ", whose target replicas are " + assigned.wanted(),
                    Map.of("peer", joining.value()));
        }
        return admit(joining, voters, assigned.wanted(), leader, silent);
    }

    /** As above, for a peer that is known to be in {@code wanted}. */
    public static List<PeerId> admit(
            PeerId joining, List<PeerId> voters, List<PeerId> wanted, PeerId leader, Set<PeerId> silent) {
        if (voters.contains(joining)) {
            return voters;
        }
        List<PeerId> leaving = leaving(voters, wanted, leader);
        Optional<PeerId> silentLeaving =
                leaving.stream().filter(silent::contains).findFirst();
        boolean isFull = voters.size() > wanted.size();
        if (!leaving.isEmpty()
                && (isFull || silentLeaving.isPresent())
                && keepsMajority(voters.size() - 1, voters.size())) {
            return without(silentLeaving.orElse(leaving.get(0)), voters);
        }
        List<PeerId> after = new ArrayList<>(voters);
        after.add(joining);
        return List.copyOf(after);
    }

    private static List<PeerId> without(PeerId gone, List<PeerId> voters) {
        return voters.stream().filter(voter -> !voter.equals(gone)).toList();
    }

    private static boolean keepsMajority(int staying, int voters) {
        return 2 * staying > voters;
    }

    private static List<PeerId> leaving(List<PeerId> voters, List<PeerId> wanted, PeerId leader) {
        return voters.stream()
                .filter(voter -> !wanted.contains(voter) && !voter.equals(leader))
                .toList();
    }

    /** The leader's next action. */
    public sealed interface Step {
        /** No action: the target is reached, or its peers have yet to ask. */
        record Wait() implements Step {}

        /** Change the configuration to these voters. */
        record Change(List<PeerId> voters) implements Step {}

        /** Transfer the leadership to any of these candidates that has caught up. */
        record TransferLeadership(List<PeerId> candidates) implements Step {}
    }

    /** @param voters the committed configuration */
    public static Step next(List<PeerId> voters, List<PeerId> target, PeerId leader) {
        if (!voters.containsAll(target)) {
            return new Step.Wait();
        }
        List<PeerId> leaving = leaving(voters, target, leader);
        if (!leaving.isEmpty()) {
            return remove(leaving.get(0), voters);
        }
        return target.contains(leader) ? new Step.Wait() : new Step.TransferLeadership(target);
    }

    /** Returns the step that removes one voter. */
    public static Step remove(PeerId leaving, List<PeerId> voters) {
        return new Step.Change(without(leaving, voters));
    }
}
