package io.flotilla.metadata.core;

import io.flotilla.metadata.Job;
import io.flotilla.metadata.LeaderReport;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Operation;
import io.flotilla.metadata.Outcome.Rejected;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.raft.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Validates and starts the recovery of a partition from one replica. A recovery loses the records that only the other
 * voters had, so it is rejected while a majority of the voters is open on unfenced brokers: such a group elects a
 * leader by itself. A restart without records is rejected while any voter is open.
 */
public final class RecoveryRules {
    private RecoveryRules() {}

    /** Returns the reason why a recovery cannot start, if any. */
    public static Optional<Rejected> validate(MetadataImage image, Job.Recover job) {
        Optional<Topic> topic = image.topic(job.partition().topicId());
        Optional<PartitionAssignment> known =
                topic.flatMap(of -> of.partition(job.partition().partition()));
        if (known.isEmpty()) {
            return refused(job, "partition " + job.partition() + " does not exist; describe its topic");
        }
        String name = topic.get().name() + "-" + job.partition().partition();
        PartitionAssignment partition = known.get();
        return (job.empty()
                        ? validateEmptyRestart(image, job, topic.get(), partition)
                        : validateRecovery(image, job, topic.get(), partition))
                .or(() -> partition.incarnation() + 1 == job.incarnation()
                                && PartitionAssignment.sameMembers(partition.voters(), votersOf(job))
                        ? Optional.empty()
                        : refused(
                                job, "the replicas of partition " + name + " have changed meanwhile; check them again"))
                .or(() -> validateFeatureLevel(image, job));
    }

    private static Optional<Rejected> validateRecovery(
            MetadataImage image, Job.Recover job, Topic topic, PartitionAssignment partition) {
        String name = topic.name() + "-" + partition.partition();
        if (partition.isRecovering()) {
            return refused(
                    job,
                    "partition " + name
                            + " is already being recovered; list the operations. If that recovery cannot finish,"
                            + " cancel it and restart the partition with --empty-on");
        }
        List<PeerId> voters = partition.voters();
        if (!voters.contains(job.survivor())) {
            return refused(
                    job,
                    "broker " + job.survivor().nodeId() + " has no voting replica of partition " + name
                            + "; name one of " + brokers(voters));
        }
        List<PeerId> open = open(image, job, voters);
        if (open.size() > voters.size() / 2) {
            return refused(
                    job,
                    "a majority of the replicas of partition " + name + " is available: those on brokers "
                            + brokers(open) + " of " + brokers(voters)
                            + ". No recovery is needed: it elects a leader by itself. To have its replicas elsewhere,"
                            + " move it: flotilla partition move "
                            + topic.name() + " " + partition.partition() + " --to BROKERS");
        }
        List<PeerId> live = live(image, voters);
        if (live.contains(job.survivor())) {
            return Optional.empty();
        }
        List<PeerId> registered = voters.stream()
                .filter(voter -> image.brokerOf(voter).isPresent())
                .toList();
        String remedy = !live.isEmpty()
                ? "name one of " + brokers(live)
                : (registered.isEmpty() ? "" : "start one of " + brokers(registered) + ", or ")
                        + "restart the partition without its records: flotilla partition recover " + topic.name() + " "
                        + partition.partition() + " --empty-on BROKER";
        return refused(
                job,
                "broker " + job.survivor().nodeId()
                        + (registered.contains(job.survivor()) ? " is fenced" : " has lost its data directory")
                        + ", so partition " + name + " cannot be recovered from it; " + remedy);
    }

    private static Optional<Rejected> validateEmptyRestart(
            MetadataImage image, Job.Recover job, Topic topic, PartitionAssignment partition) {
        String name = topic.name() + "-" + partition.partition();
        boolean running = image.operations().stream()
                .anyMatch(operation -> operation.isRunning()
                        && operation.job() instanceof Job.Recover other
                        && other.partition().equals(job.partition()));
        if (running) {
            return refused(
                    job, "partition " + name + " is already being recovered; wait for that operation, or cancel it");
        }
        List<PeerId> open = open(image, job, partition.voters());
        if (!open.isEmpty()) {
            return refused(
                    job,
                    "partition " + name + " still has its records on brokers " + brokers(open)
                            + ". If it has no leader, keep them: flotilla partition recover " + topic.name() + " "
                            + partition.partition() + " --from " + open.get(0).nodeId());
        }
        if (live(image, List.of(job.survivor())).isEmpty()) {
            return refused(
                    job,
                    "broker " + job.survivor().nodeId() + " is fenced, so partition " + name
                            + " cannot restart there; name a running broker");
        }
        return Optional.empty();
    }

    /** A voter of release 0.2.0 would ignore the job's newer fields and apply the command differently. */
    private static Optional<Rejected> validateFeatureLevel(MetadataImage image, Job.Recover job) {
        if (image.supports(Feature.RECOVERY_WITHOUT_SURVIVOR)
                || (!job.empty() && job.closed().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(new Rejected(
                ErrorCode.UNSUPPORTED_VERSION,
                (job.empty()
                                ? "restarting a partition empty"
                                : "abandoning the closed replicas on brokers " + brokers(job.closed()))
                        + " needs feature level " + Feature.RECOVERY_WITHOUT_SURVIVOR.level()
                        + ", and the cluster is at level " + image.featureLevel()
                        + "; upgrade every broker and run 'flotilla cluster upgrade'",
                Map.of("feature_level", Integer.toString(image.featureLevel()))));
    }

    /** Whether enough of a partition's voters are on running brokers to elect a leader, provided that their replicas are open. */
    public static boolean hasLiveMajority(MetadataImage image, PartitionAssignment partition) {
        return live(image, partition.voters()).size() > partition.voters().size() / 2;
    }

    private static List<PeerId> open(MetadataImage image, Job.Recover job, List<PeerId> voters) {
        return live(image, voters).stream()
                .filter(voter -> !job.closed().contains(voter))
                .toList();
    }

    private static List<PeerId> votersOf(Job.Recover job) {
        return job.empty()
                ? job.givenUp()
                : Stream.concat(Stream.of(job.survivor()), job.givenUp().stream())
                        .toList();
    }

    /** Returns the peers whose brokers are registered and not fenced. */
    static List<PeerId> live(MetadataImage image, List<PeerId> peers) {
        return peers.stream()
                .filter(peer -> image.brokerOf(peer)
                        .filter(broker -> !broker.status().isFenced())
                        .isPresent())
                .toList();
    }

    private static Optional<Rejected> refused(Job.Recover job, String message) {
        return Rejections.refused(
                message,
                Map.of(
                        "partition", job.partition().toString(),
                        "broker_id", Integer.toString(job.survivor().nodeId())));
    }

    /** Makes the survivor the partition's only replica, which bootstraps the next incarnation. */
    static MetadataImage begin(MetadataImage before, Job.Recover job) {
        Topic topic = before.topic(job.partition().topicId()).orElseThrow();
        List<PartitionAssignment> partitions = new ArrayList<>(topic.partitions());
        int number = job.partition().partition();
        partitions.set(number, partitions.get(number).recoveredFrom(job.survivor()));
        return before.with(List.of(topic.withPartitions(partitions)));
    }

    /** Records the result in the operation of each recovering partition that has a leader since these reports. */
    static MetadataImage recordOutcome(MetadataImage before, MetadataImage after, List<LeaderReport> reports) {
        List<Operation> operations = new ArrayList<>(after.operations());
        operations.replaceAll(operation ->
                operation.isRunning() && operation.job() instanceof Job.Recover job && isOver(before, after, job)
                        ? operation.withMessage(outcome(job, reports))
                        : operation);
        return operations.equals(after.operations())
                ? after
                : after.withOperations(operations).asVersionAfter(before);
    }

    private static boolean isOver(MetadataImage before, MetadataImage after, Job.Recover job) {
        return before.partition(job.partition())
                        .filter(PartitionAssignment::isRecovering)
                        .isPresent()
                && after.partition(job.partition())
                        .filter(partition -> !partition.isRecovering())
                        .isPresent();
    }

    private static String outcome(Job.Recover job, List<LeaderReport> reports) {
        return reports.stream()
                .filter(report ->
                        report.partition().equals(job.partition()) && report.incarnation() == job.incarnation())
                .findFirst()
                .map(report -> "broker " + report.brokerId() + " leads since epoch " + report.epoch()
                        + (job.empty()
                                ? " with an empty log; all records that brokers " + brokers(job.givenUp())
                                        + " had are lost"
                                : " with the records before offset " + report.recoveredEndOffset() + ", which it had"
                                        + (job.givenUp().isEmpty()
                                                ? ""
                                                : "; what only brokers " + brokers(job.givenUp()) + " had is lost")))
                .orElse("");
    }

    private static String brokers(List<PeerId> peers) {
        return peers.stream().map(peer -> Integer.toString(peer.nodeId())).collect(Collectors.joining(","));
    }
}
