package io.flotilla.manager.controller;

import com.google.errorprone.annotations.CheckReturnValue;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.Job;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataCommand.AssignTargets;
import io.flotilla.metadata.MetadataCommand.EndOperation;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Operation;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.TargetReplicas;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.core.OperationProgress;
import io.flotilla.metadata.core.ReassignmentPlanner;
import io.flotilla.metadata.core.RecoveryRules;
import io.flotilla.raftlog.raft.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Computes the controller's next command from an image. It is a pure function, so a new controller continues where the
 * previous one stopped.
 *
 * <p>Partitions get target replicas while fewer than the allowed number are moving, in this order: those whose voters
 * differ from their replicas, those with a replica on a peer that is gone or has stayed dead, those that a recovery has
 * left with too few replicas, and those that an operation moves. When nothing else is in progress, preferred leaders
 * are rebalanced. If there is no target to assign, a finished operation is ended.
 *
 * <p>A partition without a live majority cannot change its voters. It gets no target and does not count as moving, or a
 * few such partitions would block the repair of all others.
 */
@CheckReturnValue
public final class ControllerPlan {
    private final MetadataImage image;
    private final ControllerSettings settings;
    private final long clusterMillis;
    private final ReassignmentPlanner planner;
    private final List<TargetReplicas> targets = new ArrayList<>();
    private final Set<PeerId> usable;
    private int movesLeft;

    private ControllerPlan(MetadataImage image, ControllerSettings settings, long clusterMillis) {
        this.image = image;
        this.settings = settings;
        this.clusterMillis = clusterMillis;
        this.planner = ReassignmentPlanner.in(image);
        this.movesLeft = settings.movesMax();
        this.usable = image.brokers().values().stream()
                .filter(broker -> !isDueForReplacement(broker))
                .map(BrokerRegistration::peerId)
                .collect(Collectors.toSet());
    }

    /** @param clusterMillis the cluster time, in milliseconds since the epoch */
    public static Optional<MetadataCommand> next(MetadataImage image, ControllerSettings settings, long clusterMillis) {
        ControllerPlan plan = new ControllerPlan(image, settings, clusterMillis);
        plan.choose();
        return plan.targets.isEmpty() ? plan.endFinishedOperation() : Optional.of(new AssignTargets(plan.targets));
    }

    private void choose() {
        forEach((topic, partition) -> {
            if (partition.isMoving() && RecoveryRules.hasLiveMajority(image, partition)) {
                movesLeft--;
            }
        });
        forEach(this::restoreVoters);
        forEach(this::repair);
        forEach(this::restoreReplicationFactor);
        for (Operation operation : image.operations()) {
            if (operation.isRunning()) {
                advance(operation.job());
            }
        }
        rebalanceLeaders();
    }

    /**
     * Moves can leave preferred leaders uneven. Reordering replicas moves no data, but waits until the cluster is idle.
     */
    private void rebalanceLeaders() {
        boolean quiet = targets.isEmpty()
                && movesLeft == settings.movesMax()
                && image.operations().stream().noneMatch(Operation::isRunning);
        if (!quiet || !planner.arePreferredLeadersInService()) {
            return;
        }
        for (Optional<TargetReplicas> even = planner.rebalancePreferredLeaders();
                even.isPresent() && movesLeft > 0;
                even = planner.rebalancePreferredLeaders()) {
            targets.add(even.get());
            movesLeft--;
        }
    }

    private interface PartitionVisitor {
        void visit(Topic topic, PartitionAssignment partition);
    }

    private void forEach(PartitionVisitor partitionVisitor) {
        for (Topic topic : image.topics().values()) {
            for (PartitionAssignment partition : topic.partitions()) {
                partitionVisitor.visit(topic, partition);
            }
        }
    }

    /** Restores the voters of a group whose leader changed them according to a stale image. */
    private void restoreVoters(Topic topic, PartitionAssignment partition) {
        boolean diverged = !PartitionAssignment.sameMembers(partition.voters(), partition.replicas());
        if (!partition.isMoving() && diverged && partition.voters().stream().anyMatch(isNoReplicaOf(partition))) {
            assign(topic, partition, Optional.of(partition.replicas()));
        }
    }

    /** A missing voter needs no action: it has lost its files and rejoins by itself. */
    private static Predicate<PeerId> isNoReplicaOf(PartitionAssignment partition) {
        return voter -> !partition.replicas().contains(voter);
    }

    private void repair(Topic topic, PartitionAssignment partition) {
        if (movesLeft <= 0 || partition.isRecovering() || usable.containsAll(partition.wanted())) {
            return;
        }
        List<PeerId> renewed = new ArrayList<>(partition.wanted());
        renewed.replaceAll(this::sameBroker);
        if (!renewed.equals(partition.wanted()) && renewed.stream().allMatch(this::isUsable)) {
            assign(topic, partition, Optional.of(renewed));
        } else {
            assign(
                    topic,
                    partition,
                    planner.retarget(partition, partition.wanted().size(), this::isUsable));
        }
    }

    /** Adds replicas to a partition that was recovered from one, as far as there are brokers for them. */
    private void restoreReplicationFactor(Topic topic, PartitionAssignment partition) {
        if (partition.incarnation() == 0 || partition.isRecovering() || partition.isMoving()) {
            return;
        }
        for (int factor = topic.replicationFactor();
                factor > partition.replicas().size();
                factor--) {
            Optional<List<PeerId>> completed = retargeted(partition, factor, this::isUsable);
            if (completed.isPresent()) {
                assign(topic, partition, completed);
                return;
            }
        }
    }

    /** Returns the broker's new peer after its disk was wiped, if that peer is usable. */
    private PeerId sameBroker(PeerId peer) {
        return image.broker(peer.nodeId())
                .filter(broker -> !broker.peerId().equals(peer))
                .filter(broker -> !broker.status().leaving() && !broker.status().isFenced())
                .map(BrokerRegistration::peerId)
                .orElse(peer);
    }

    private boolean isUsable(PeerId peer) {
        return usable.contains(peer);
    }

    private boolean isDueForReplacement(BrokerRegistration broker) {
        long delayMillis = settings.replacementDelay().toMillis();
        return delayMillis > 0
                && broker.status().isFenced()
                && clusterMillis - broker.status().fencedAtMillis() >= delayMillis;
    }

    private void advance(Job job) {
        if (job instanceof Job.Decommission decommission) {
            Predicate<PeerId> stays = peer -> peer.nodeId() != decommission.brokerId() && isUsable(peer);
            forEach((topic, partition) -> {
                if (!partition.isMoving() && partition.isOn(decommission.brokerId())) {
                    assign(topic, partition, retargeted(partition, topic.replicationFactor(), stays));
                }
            });
        } else if (job instanceof Job.ChangeReplication change) {
            forEach((topic, partition) -> {
                if (topic.id().equals(change.topicId())
                        && !partition.isMoving()
                        && partition.replicas().size() != change.replicationFactor()) {
                    assign(topic, partition, retargeted(partition, change.replicationFactor(), this::isUsable));
                }
            });
        } else if (job instanceof Job.Rebalance) {
            for (Optional<TargetReplicas> even = nextRebalanceMove(); even.isPresent(); even = nextRebalanceMove()) {
                targets.add(even.get());
                movesLeft--;
            }
        }
    }

    private Optional<List<PeerId>> retargeted(PartitionAssignment partition, int factor, Predicate<PeerId> stays) {
        return movesLeft > 0 ? planner.retarget(partition, factor, stays) : Optional.empty();
    }

    private Optional<TargetReplicas> nextRebalanceMove() {
        return movesLeft > 0 ? planner.rebalance() : Optional.empty();
    }

    private void assign(Topic topic, PartitionAssignment partition, Optional<List<PeerId>> replicas) {
        TargetReplicas target =
                new TargetReplicas(topic.partitionId(partition.partition()), replicas.orElse(List.of()));
        boolean chosen = targets.stream().anyMatch(other -> other.partition().equals(target.partition()));
        if (movesLeft <= 0 || chosen || target.peers().isEmpty() || !RecoveryRules.hasLiveMajority(image, partition)) {
            return;
        }
        targets.add(target);
        if (!partition.isMoving()) {
            movesLeft--;
        }
    }

    private Optional<MetadataCommand> endFinishedOperation() {
        for (Operation operation : image.operations()) {
            if (operation.isRunning()
                    && OperationProgress.of(image, operation.job()).isDone()) {
                return Optional.of(
                        new EndOperation(operation.id(), Operation.State.DONE, operation.message(), clusterMillis));
            }
        }
        return Optional.empty();
    }
}
