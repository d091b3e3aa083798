package io.flotilla.metadata;

import com.google.errorprone.annotations.CheckReturnValue;
import io.flotilla.raftlog.raft.PeerId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The replicas of a partition and its last reported leader.
 *
 * <p>A reassignment has three steps. A command sets the {@code target}. The peers in it create replicas and become
 * voters, and the leader removes the voters that are not in it. The leader then reports voters equal to the target,
 * which become the {@code replicas}. A peer in any of the three lists keeps its files.
 *
 * <p>A partition that has permanently lost its majority continues from one survivor as a new incarnation. That has a
 * new Raft group, which former members must join as new ones.
 *
 * @param partition from 0
 * @param replicas distinct; the first is the preferred leader
 * @param target the desired replicas, distinct; empty if no reassignment is in progress
 * @param voters the voters that the leader last reported, in no meaningful order
 * @param moved whether the replicas differ from the group's initial members; a missing member must then join the group
 *     instead of bootstrapping it
 * @param leaderEpoch the highest reported epoch, 0 before the first report
 * @param leader the broker id of that epoch's leader: a hint for clients, never a permission to serve
 * @param incarnation 0 for the first group, one more with each recovery
 * @param survivor the peer that is to bootstrap this incarnation's group from its records; empty once it leads the
 *     group
 * @param unclaimed the initial replicas that have certainly never existed, because their brokers have not claimed them yet
 */
@CheckReturnValue
public record PartitionAssignment(
        int partition,
        List<PeerId> replicas,
        List<PeerId> target,
        List<PeerId> voters,
        boolean moved,
        int leaderEpoch,
        Optional<Integer> leader,
        int incarnation,
        Optional<PeerId> survivor,
        List<PeerId> unclaimed) {
    /** The epochs that a recovery skips, to cover unreported elections in the abandoned group. */
    public static final int EPOCHS_SKIPPED = 1_000;

    public PartitionAssignment {
        replicas = List.copyOf(replicas);
        target = List.copyOf(target);
        unclaimed = List.copyOf(unclaimed);
        // In most partitions both sets are equal, and then share one list that is stored and encoded once.
        voters = sameMembers(voters, replicas) ? replicas : List.copyOf(voters);
    }

    public static PartitionAssignment leaderless(int partition, List<PeerId> replicas) {
        return new PartitionAssignment(
                partition, replicas, List.of(), replicas, false, 0, Optional.empty(), 0, Optional.empty(), List.of());
    }

    public PartitionAssignment withUnclaimed(List<PeerId> peers) {
        return new PartitionAssignment(
                partition, replicas, target, voters, moved, leaderEpoch, leader, incarnation, survivor, peers);
    }

    public static boolean sameMembers(List<PeerId> one, List<PeerId> other) {
        return one.equals(other) || (one.size() == other.size() && one.containsAll(other) && other.containsAll(one));
    }

    public PartitionAssignment ledBy(int brokerId, int epoch) {
        return new PartitionAssignment(
                partition,
                replicas,
                target,
                voters,
                moved,
                epoch,
                Optional.of(brokerId),
                incarnation,
                Optional.empty(),
                unclaimed);
    }

    /** Returns the assignment with the reported voters. A reassignment is complete when they equal the target. */
    public PartitionAssignment withVoters(List<PeerId> reported) {
        boolean arrived = isMoving() && sameMembers(reported, target);
        return arrived ? placed(target, List.of(), target, true) : placed(replicas, target, reported, moved);
    }

    /** Returns the assignment with another target, which takes effect immediately if it only reorders the voters. */
    public PartitionAssignment withTarget(List<PeerId> wanted) {
        if (!sameMembers(wanted, voters)) {
            return placed(replicas, wanted, voters, moved);
        }
        boolean others = moved || !sameMembers(wanted, replicas);
        return placed(wanted, List.of(), wanted, others);
    }

    private PartitionAssignment placed(
            List<PeerId> newReplicas, List<PeerId> newTarget, List<PeerId> newVoters, boolean nowMoved) {
        return new PartitionAssignment(
                partition,
                newReplicas,
                newTarget,
                newVoters,
                nowMoved,
                leaderEpoch,
                leader,
                incarnation,
                survivor,
                nowMoved ? List.of() : unclaimed);
    }

    /** Returns the next incarnation, with one peer as its only replica and with epochs above all earlier ones. */
    public PartitionAssignment recoveredFrom(PeerId only) {
        return new PartitionAssignment(
                partition,
                List.of(only),
                List.of(),
                List.of(only),
                true,
                leaderEpoch + EPOCHS_SKIPPED,
                Optional.empty(),
                incarnation + 1,
                Optional.of(only),
                List.of());
    }

    /** Returns whether the survivor has yet to lead the current incarnation. */
    public boolean isRecovering() {
        return survivor.isPresent();
    }

    public boolean isMoving() {
        return !target.isEmpty();
    }

    /** Returns the target if there is one, and otherwise the replicas. */
    public List<PeerId> wanted() {
        return isMoving() ? target : replicas;
    }

    /** Returns the past, current and future replicas that must keep their files. */
    public Set<PeerId> holders() {
        Set<PeerId> holders = new LinkedHashSet<>(replicas);
        holders.addAll(voters);
        holders.addAll(target);
        return holders;
    }

    /** Returns whether a peer is one of the {@link #holders}. */
    public boolean isHeldBy(PeerId peer) {
        return replicas.contains(peer) || voters.contains(peer) || target.contains(peer);
    }

    public PeerId preferredLeader() {
        return replicas.get(0);
    }

    /** Whether the broker may have a voter of the partition's group. */
    public boolean isOn(int brokerId) {
        return hasPeerOn(replicas, brokerId) || hasPeerOn(voters, brokerId) || hasPeerOn(target, brokerId);
    }

    private static boolean hasPeerOn(List<PeerId> peers, int brokerId) {
        for (PeerId peer : peers) {
            if (peer.nodeId() == brokerId) {
                return true;
            }
        }
        return false;
    }
}
