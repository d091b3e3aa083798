package io.flotilla.metadata.core;

import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.BrokerStatus;
import io.flotilla.metadata.LeaderReport;
import io.flotilla.metadata.Limits;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.group.Groups;
import io.flotilla.metadata.transaction.Transactions;
import io.flotilla.protocol.error.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** The rules of cluster metadata: no clock, randomness, I/O or logger, so replay repeats history exactly. */
public final class Transition implements MetadataCommand.Cases<Applied> {
    private final MetadataImage before;
    private final Groups groups;
    private final Transactions transactions;

    private Transition(MetadataImage before, Groups groups, Transactions transactions) {
        this.transactions = transactions;
        this.before = before;
        this.groups = groups;
    }

    public static Applied apply(
            MetadataImage before, Groups groups, Transactions transactions, MetadataCommand command) {
        return command.match(new Transition(before, groups, transactions));
    }

    /** As above, without transactions. */
    public static Applied apply(MetadataImage before, Groups groups, MetadataCommand command) {
        return apply(before, groups, Transactions.NONE, command);
    }

    /** As above, without consumer groups. */
    public static Applied apply(MetadataImage before, MetadataCommand command) {
        return apply(before, Groups.NONE, command);
    }

    @Override
    public Applied changeTransactions(MetadataCommand.ChangeTransactions command) {
        return TransactionTransition.apply(before, groups, transactions, command);
    }

    @Override
    public Applied changeArchive(MetadataCommand.ChangeArchive command) {
        return ArchiveTransition.apply(before, command.change());
    }

    @Override
    public Applied restoreTopic(MetadataCommand.RestoreTopic command) {
        return EarlyPurge.ifNeeded(before, image -> ArchiveTransition.restore(image, command));
    }

    @Override
    public Applied changeGroups(MetadataCommand.ChangeGroups command) {
        return StagedOffsetRules.discardSuperseded(
                transactions, command.change(), GroupTransition.apply(before, groups, command.change()));
    }

    /**
     * The voter is the directory's peer id, so a registration never changes assignments. After a wipe the replicas stay
     * assigned to the old peer, which no longer exists and so cannot vote with lost state, until a membership change
     * replaces it. See {@link RegistrationRules} for who may take over an id.
     */
    @Override
    public Applied registerBroker(MetadataCommand.RegisterBroker command) {
        Optional<BrokerRegistration> earlier = before.broker(command.id());
        Optional<Outcome.Rejected> refusal =
                RegistrationRules.validate(before, command).or(() -> FeatureRules.validate(before, command));
        if (refusal.isPresent()) {
            return Applied.rejected(before, refusal.get());
        }
        long registeredAtMillis = earlier.filter(broker -> broker.directoryId().equals(command.directoryId()))
                .map(BrokerRegistration::registeredAtMillis)
                .orElse(command.proposedAtMillis());
        BrokerRegistration broker = new BrokerRegistration(
                command.id(),
                command.directoryId(),
                command.grpc(),
                command.raft(),
                command.rack(),
                registeredAtMillis,
                command.replicasMax(),
                command.levels(),
                earlier.map(BrokerRegistration::status)
                        .orElse(BrokerStatus.IN_SERVICE)
                        .fencedSince(0),
                FeatureRules.kafkaAddressIn(before, command),
                FeatureRules.kafkaListenersIn(before, command));
        if (earlier.equals(Optional.of(broker))) {
            return Applied.accepted(before, new Result.BrokerRegistered(broker));
        }
        MetadataImage after = before.withFeatureLevel(FeatureRules.levelWith(before, command))
                .with(broker)
                .asVersionAfter(before);
        return Applied.accepted(after, new Result.BrokerRegistered(broker));
    }

    @Override
    public Applied createTopic(MetadataCommand.CreateTopic command) {
        return EarlyPurge.ifNeeded(before, image -> CreationRules.create(image, command));
    }

    @Override
    public Applied deleteTopic(MetadataCommand.DeleteTopic command) {
        return DeletionRules.delete(before, command);
    }

    @Override
    public Applied undeleteTopic(MetadataCommand.UndeleteTopic command) {
        return DeletionRules.undelete(before, command);
    }

    @Override
    public Applied purgeTopic(MetadataCommand.PurgeTopic command) {
        return DeletionRules.purge(before, command);
    }

    @Override
    public Applied raiseFeatureLevel(MetadataCommand.RaiseFeatureLevel command) {
        return FeatureRules.raise(before, command);
    }

    @Override
    public Applied changeMetadataVoters(MetadataCommand.ChangeMetadataVoters command) {
        return VoterRules.change(before, command);
    }

    @Override
    public Applied changeAccess(MetadataCommand.ChangeAccess command) {
        return AccessRules.apply(before, command.change());
    }

    @Override
    public Applied alterSettings(MetadataCommand.AlterSettings command) {
        return SettingRules.alter(before, command);
    }

    @Override
    public Applied claimReplicas(MetadataCommand.ClaimReplicas command) {
        return ClaimRules.claim(before, command);
    }

    @Override
    public Applied addPartitions(MetadataCommand.AddPartitions command) {
        return EarlyPurge.ifNeeded(before, image -> PartitionCountRules.addPartitions(image, command));
    }

    @Override
    public Applied idempotent(MetadataCommand.Idempotent command) {
        return IdempotenceRules.apply(before, groups, command);
    }

    @Override
    public Applied alterTopicConfig(MetadataCommand.AlterTopicConfig command) {
        return ConfigRules.alter(before, command);
    }

    /** Copies the image once for all reports, and not at all if nothing changes. */
    @Override
    public Applied reportLeaders(MetadataCommand.ReportLeaders command) {
        if (command.reports().size() > Limits.LEADER_REPORTS_MAX) {
            return Applied.rejected(
                    before,
                    new Outcome.Rejected(
                            ErrorCode.INVALID_REQUEST,
                            command.reports().size() + " leader reports in one command; send at most "
                                    + Limits.LEADER_REPORTS_MAX,
                            Map.of("reports", Integer.toString(command.reports().size()))));
        }
        Map<UUID, List<PartitionAssignment>> changed = new HashMap<>();
        int changedCount = 0;
        for (LeaderReport report : command.reports()) {
            Optional<Topic> topic = before.topic(report.partition().topicId());
            int partition = report.partition().partition();
            if (topic.isEmpty() || partition >= topic.get().partitions().size()) {
                continue; // deleted in the meantime
            }
            List<PartitionAssignment> known =
                    changed.getOrDefault(topic.get().id(), topic.get().partitions());
            PartitionAssignment assignment = known.get(partition);
            PartitionAssignment reported = reported(assignment, report);
            if (!reported.equals(assignment)) {
                changed.computeIfAbsent(topic.get().id(), id -> new ArrayList<>(known))
                        .set(partition, reported);
                changedCount++;
            }
        }
        if (changed.isEmpty()) {
            return Applied.accepted(before, new Result.LeadersReported(0));
        }
        List<Topic> topics = new ArrayList<>(changed.size());
        changed.forEach(
                (id, partitions) -> topics.add(before.topic(id).orElseThrow().withPartitions(partitions)));
        return Applied.accepted(
                RecoveryRules.recordOutcome(before, before.with(topics), command.reports()),
                new Result.LeadersReported(changedCount));
    }

    private static PartitionAssignment reported(PartitionAssignment known, LeaderReport report) {
        // Raft elects at most one leader per term, so an equal epoch cannot bring another leader.
        boolean newEpoch = report.epoch() > known.leaderEpoch() && known.isOn(report.brokerId());
        if (report.incarnation() != known.incarnation()) {
            return known; // from an abandoned group, or from a broker that saw the recovery earlier
        }
        boolean sameEpoch =
                report.epoch() == known.leaderEpoch() && known.leader().equals(Optional.of(report.brokerId()));
        if (!newEpoch && !sameEpoch) {
            return known;
        }
        PartitionAssignment led = newEpoch ? known.ledBy(report.brokerId(), report.epoch()) : known;
        return report.voters().isEmpty() || PartitionAssignment.sameMembers(report.voters(), led.voters())
                ? led
                : led.withVoters(report.voters());
    }

    @Override
    public Applied drainBroker(MetadataCommand.DrainBroker command) {
        return before.broker(command.brokerId())
                .map(broker -> changed(broker, broker.status().withDraining(command.draining())))
                .orElseGet(() -> Applied.rejected(before, Rejections.unknownBroker(command.brokerId())));
    }

    @Override
    public Applied fenceBroker(MetadataCommand.FenceBroker command) {
        return updateStatus(
                command.brokerId(), command.directoryId(), status -> status.fencedSince(command.sinceMillis()));
    }

    @Override
    public Applied reportDisk(MetadataCommand.ReportDisk command) {
        return updateStatus(command.brokerId(), command.directoryId(), status -> status.withDiskFull(command.full()));
    }

    /** Ignores a report about a directory that the broker no longer has. */
    private Applied updateStatus(int brokerId, String directoryId, UnaryOperator<BrokerStatus> change) {
        return before.broker(brokerId)
                .map(broker -> broker.directoryId().equals(directoryId)
                        ? changed(broker, change.apply(broker.status()))
                        : Applied.accepted(before, new Result.BrokerChanged(broker)))
                .orElseGet(() -> Applied.rejected(before, Rejections.unknownBroker(brokerId)));
    }

    private Applied changed(BrokerRegistration broker, BrokerStatus status) {
        BrokerRegistration after = broker.with(status);
        return Applied.accepted(after.equals(broker) ? before : before.with(after), new Result.BrokerChanged(after));
    }

    @Override
    public Applied startOperation(MetadataCommand.StartOperation command) {
        return OperationRules.start(before, command);
    }

    @Override
    public Applied endOperation(MetadataCommand.EndOperation command) {
        return OperationRules.end(before, command);
    }

    @Override
    public Applied assignTargets(MetadataCommand.AssignTargets command) {
        Optional<Outcome.Rejected> refusal = ReassignmentRules.validate(before, command.targets());
        if (refusal.isPresent()) {
            return Applied.rejected(before, refusal.get());
        }
        ReassignmentRules.Assigned assigned = ReassignmentRules.assign(before, command.targets());
        MetadataImage after = command.pinned()
                ? ReassignmentRules.pin(before, assigned.image(), command.targets())
                : assigned.image();
        return Applied.accepted(after, new Result.TargetsAssigned(assigned.changed()));
    }

    @Override
    public Applied allocateProducerIds(MetadataCommand.AllocateProducerIds command) {
        if (command.count() < 1 || command.count() > Limits.PRODUCER_IDS_MAX) {
            return Applied.rejected(
                    before,
                    new Outcome.Rejected(
                            ErrorCode.INVALID_REQUEST,
                            "cannot allocate " + command.count() + " producer ids; ask for 1 to "
                                    + Limits.PRODUCER_IDS_MAX,
                            Map.of("count", Integer.toString(command.count()))));
        }
        long first = before.nextProducerId();
        return Applied.accepted(
                before.withNextProducerId(Math.addExact(first, command.count())),
                new Result.ProducerIdsAllocated(first, command.count()));
    }
}
