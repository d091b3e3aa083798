package io.flotilla.metadata.core.recovery;

import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.Optional;

/**
 * What a cluster recovery does with one partition.
 *
 * @param topic the topic's name, or its id if the metadata does not have it
 * @param replica the replica that determines the action; empty if none survives
 */
public record PartitionPlan(String topic, PartitionId id, Action action, Optional<SurvivingReplica> replica) {
    /** Covers the recoveries of the partition that only the lost entries of the metadata knew. */
    static final int INCARNATIONS_SKIPPED = 1_000;

    /** What happens to a partition. */
    public enum Action {
        /** A majority of its voters survives. */
        KEEP,
        /** It continues from one replica. */
        RECOVER,
        /** It stays offline, because no replica survives or because a closed voter may have the most records. */
        LEAVE_OFFLINE,
        /** The metadata does not have it, so the brokers quarantine its replicas. */
        QUARANTINE
    }

    /** The replicas' own configurations decide, because the image may have missed a move or a recovery. */
    static PartitionPlan of(Topic topic, PartitionAssignment assigned, List<SurvivingReplica> replicas) {
        PartitionId id = topic.partitionId(assigned.partition());
        // The survivor of an unfinished recovery still has the previous incarnation.
        int incarnation = replicas.stream()
                .mapToInt(SurvivingReplica::incarnation)
                .reduce(assigned.isRecovering() ? 0 : assigned.incarnation(), Math::max);
        List<SurvivingReplica> current = replicas.stream()
                .filter(replica -> replica.incarnation() == incarnation)
                .toList();
        Optional<SurvivingReplica> best =
                current.stream().filter(SurvivingReplica::hasEntries).reduce(SurvivingReplica::orNewer);
        if (best.isPresent()
                && incarnation >= assigned.incarnation()
                && isMajority(current, best.get().voters())) {
            return new PartitionPlan(topic.name(), id, Action.KEEP, best);
        }
        Optional<SurvivingReplica> closed = current.stream()
                .filter(replica -> !replica.open())
                .filter(replica -> best.isEmpty() || best.get().voters().contains(replica.peer()))
                .findFirst();
        return best.isEmpty() || closed.isPresent()
                ? new PartitionPlan(topic.name(), id, Action.LEAVE_OFFLINE, closed)
                : new PartitionPlan(topic.name(), id, Action.RECOVER, best);
    }

    private static boolean isMajority(List<SurvivingReplica> replicas, List<PeerId> voters) {
        return replicas.stream()
                        .filter(replica -> replica.hasEntries() && voters.contains(replica.peer()))
                        .count()
                > voters.size() / 2;
    }

    PartitionAssignment applyTo(PartitionAssignment assigned) {
        if (action == Action.LEAVE_OFFLINE) {
            return assigned;
        }
        SurvivingReplica best = replica.orElseThrow();
        if (action == Action.RECOVER) {
            int incarnation = Math.max(assigned.incarnation(), best.incarnation()) + INCARNATIONS_SKIPPED;
            int epoch =
                    Math.max(assigned.leaderEpoch(), Math.toIntExact(best.last().term()));
            return placed(best.voters(), epoch, incarnation).recoveredFrom(best.peer());
        }
        boolean isKnown = best.incarnation() == assigned.incarnation()
                && assigned.holders().containsAll(best.voters());
        return isKnown ? assigned : placed(best.voters(), 0, best.incarnation());
    }

    private PartitionAssignment placed(List<PeerId> voters, int epoch, int incarnation) {
        return new PartitionAssignment(
                id.partition(),
                voters,
                List.of(),
                voters,
                true,
                epoch,
                Optional.empty(),
                incarnation,
                Optional.empty(),
                List.of());
    }
}
