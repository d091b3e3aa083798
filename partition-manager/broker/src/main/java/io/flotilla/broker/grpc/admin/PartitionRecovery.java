package io.flotilla.broker.grpc.admin;

import io.flotilla.broker.grpc.wire.WireIds;
import io.flotilla.broker.grpc.wire.WireTimes;
import io.flotilla.broker.health.PartitionStatus;
import io.flotilla.broker.internal.v1.DescribeMemberResponse;
import io.flotilla.broker.peer.replica.ReplicaClient;
import io.flotilla.broker.peer.replica.ReplicaSurvey;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.BrokerStatus;
import io.flotilla.metadata.Job;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Operation;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.core.RecoveryRules;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.v1.RecoverPartitionResponse;
import io.flotilla.protocol.v1.RecoverableReplica;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Recovers a partition that has lost its quorum. It reports the state of the replicas, and starts the recovery only if the caller
 * confirms by repeating the partition's name.
 *
 * <p>Threading: safe for all threads; nothing waits.
 */
public final class PartitionRecovery {
    private final ControlRequests requests;
    private final ReplicaClient client;
    private final ReplicaSurvey survey;

    public PartitionRecovery(ControlRequests requests, ReplicaClient client, ReplicaSurvey survey) {
        this.requests = requests;
        this.client = client;
        this.survey = survey;
    }

    /**
     * A request for a recovery.
     *
     * @param brokerId   where the partition continues
     * @param empty      whether it restarts there without records
     * @param acceptLoss the partition's name, or empty for a dry run
     */
    record Request(int brokerId, boolean empty, String acceptLoss, String operationId) {}

    /**
     * @throws Refused UNKNOWN_TOPIC, UNKNOWN_PARTITION, or INVALID_REQUEST for a wrong name, while a majority lives, or
     *     if the survivor cannot be used
     */
    CompletableFuture<RecoverPartitionResponse> recover(PartitionName name, Request request) {
        boolean accepted = isAccepted(request.acceptLoss(), name);
        MetadataImage image = requests.image();
        UUID id = WireIds.chosenOperation(request.operationId());
        Optional<Operation> begun = image.operation(id);
        if (begun.isPresent()) { // by an earlier attempt, which the rules would refuse now
            return CompletableFuture.completedFuture(response(List.of(), begun));
        }
        Topic topic = name.topicIn(image);
        PartitionAssignment assignment = name.assignmentIn(topic);
        return survey.query(image, List.of(topic), ReplicaSurvey.TIMEOUT).thenCompose(reports -> {
            PartitionStatus status = PartitionStatus.of(image, topic, assignment, reports);
            Job.Recover requested = job(image, name, request, status);
            return describeReplicas(image, requested).thenCompose(replicas -> {
                Job.Recover job = !request.empty() && RecoveryRules.hasLiveMajority(image, assignment)
                        ? withEmptyLogsAsLost(requested, assignment, replicas)
                        : requested;
                requireFenced(image, name, job, replicas);
                requireAllowed(image, name, job, status);
                if (!accepted) {
                    return CompletableFuture.completedFuture(response(replicas, Optional.empty()));
                }
                if (!job.empty()) {
                    requireUsable(replicas.get(0), name);
                }
                return requests.recover(id, job).thenApply(operation -> response(replicas, Optional.of(operation)));
            });
        });
    }

    /** The rules count a broker as alive until it is fenced, which never happens while the metadata has no leader. */
    private static void requireFenced(
            MetadataImage image, PartitionName name, Job.Recover job, List<RecoverableReplica> replicas) {
        List<Integer> silent = replicas.stream()
                .filter(replica -> !replica.getUnknownBecause().isEmpty() && !replica.hasFencedSince())
                .map(RecoverableReplica::getBrokerId)
                .filter(id -> job.givenUp().stream()
                        .anyMatch(voter ->
                                voter.nodeId() == id && image.brokerOf(voter).isPresent()))
                .sorted()
                .toList();
        long responding = replicas.stream()
                .filter(replica -> replica.getUnknownBecause().isEmpty())
                .count();
        if (!silent.isEmpty()
                && responding <= replicas.size() / 2
                && RecoveryRules.validate(image, job).isPresent()) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "the replicas of partition " + name + " on brokers " + silent
                            + " do not respond, but the cluster has not fenced these brokers; retry in a few seconds."
                            + " If a majority of the metadata voters is lost too, run 'flotilla cluster recover'",
                    Map.of("partition", name.toString()));
        }
    }

    /** The rules are checked before the command is proposed, so that no voter of an older release sees a job that it would misread. */
    private static void requireAllowed(
            MetadataImage image, PartitionName name, Job.Recover job, PartitionStatus status) {
        RecoveryRules.validate(image, job).ifPresent(rejected -> {
            throw new Refused(rejected.code(), rejected.message(), rejected.details());
        });
        // The voters in the metadata can be out of date. A survivor that still leads alone is about to step down.
        List<Integer> inSync = status.inSync().orElse(List.of());
        if (!inSync.isEmpty()
                && (job.empty() || !inSync.equals(List.of(job.survivor().nodeId())))) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "partition " + name + " has a leader, and its replicas on brokers " + inSync
                            + " are in sync; it needs no recovery",
                    Map.of("partition", name.toString()));
        }
    }

    /** Once a partition has had a leader, the vote of a member with an empty log may not count, because it may have lost its files. */
    static Job.Recover withEmptyLogsAsLost(
            Job.Recover job, PartitionAssignment assignment, List<RecoverableReplica> replicas) {
        List<RecoverableReplica> open = replicas.stream()
                .filter(replica -> replica.getUnknownBecause().isEmpty()
                        && replica.getFailure().isEmpty())
                .toList();
        List<Integer> empty = open.stream()
                .filter(replica -> replica.getLastIndex() < 0 && replica.getHighWatermark() == 0)
                .map(RecoverableReplica::getBrokerId)
                .toList();
        if (empty.size() == open.size() && assignment.leaderEpoch() == 0) {
            return job;
        }
        List<PeerId> lost = assignment.voters().stream()
                .filter(voter -> job.closed().contains(voter) || empty.contains(voter.nodeId()))
                .toList();
        return new Job.Recover(job.partition(), job.survivor(), job.givenUp(), job.incarnation(), lost, false);
    }

    private static boolean isAccepted(String acceptLoss, PartitionName name) {
        String wanted = name.topic() + "-" + name.partition();
        if (!acceptLoss.isEmpty() && !acceptLoss.equals(wanted)) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "the loss is accepted for partition '" + acceptLoss + "', but the one to be recovered is '" + wanted
                            + "'; nothing was changed",
                    Map.of("accept_loss", acceptLoss, "partition", wanted));
        }
        return !acceptLoss.isEmpty();
    }

    private static Job.Recover job(MetadataImage image, PartitionName name, Request request, PartitionStatus status) {
        PartitionId partition = name.idIn(image);
        PartitionAssignment assignment = image.partition(partition).orElseThrow();
        int incarnation = assignment.incarnation() + 1;
        // Replicas that were paused by a full disk open again when it has free space.
        List<PeerId> closed = assignment.voters().stream()
                .filter(voter -> status.closed().contains(voter.nodeId()))
                .filter(voter -> image.brokerOf(voter)
                        .filter(broker -> !broker.status().diskFull())
                        .isPresent())
                .toList();
        if (request.empty()) {
            return new Job.Recover(
                    partition,
                    ControlRequests.peerOf(image, request.brokerId()),
                    assignment.voters(),
                    incarnation,
                    closed,
                    true);
        }
        PeerId survivor = assignment.voters().stream()
                .filter(voter -> voter.nodeId() == request.brokerId())
                .findFirst()
                .orElseGet(() -> ControlRequests.peerOf(image, request.brokerId()));
        List<PeerId> givenUp = new ArrayList<>(assignment.voters());
        givenUp.remove(survivor);
        // Closed replicas need a feature level, so they are named only if they decide.
        return new Job.Recover(
                partition,
                survivor,
                givenUp,
                incarnation,
                RecoveryRules.hasLiveMajority(image, assignment) ? closed : List.of(),
                false);
    }

    /**
     * Asks the brokers for their replicas' state, the survivor first. One that does not respond in time is reported as unknown.
     */
    private CompletableFuture<List<RecoverableReplica>> describeReplicas(MetadataImage image, Job.Recover job) {
        GroupId group = job.partition().groupId(job.incarnation() - 1);
        List<PeerId> voters = new ArrayList<>(job.empty() ? List.of() : List.of(job.survivor()));
        voters.addAll(job.givenUp());
        List<CompletableFuture<RecoverableReplica>> calls = voters.stream()
                .map(voter -> client.describeMember(voter.nodeId(), image, group)
                        .handle((known, failure) -> replica(image, voter, known, failure)))
                .toList();
        return CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new))
                .thenApply(all -> calls.stream().map(CompletableFuture::join).toList());
    }

    private static RecoverableReplica replica(
            MetadataImage image, PeerId voter, @Nullable DescribeMemberResponse known, @Nullable Throwable failure) {
        RecoverableReplica.Builder replica = RecoverableReplica.newBuilder().setBrokerId(voter.nodeId());
        image.broker(voter.nodeId())
                .map(BrokerRegistration::status)
                .filter(BrokerStatus::isFenced)
                .ifPresent(status -> replica.setFencedSince(WireTimes.timestamp(status.fencedAtMillis())));
        if (image.brokerOf(voter).isEmpty()) {
            return replica.setUnknownBecause("it was lost with the broker's previous data directory")
                    .build();
        }
        if (known == null) {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            Object reason = cause instanceof LogException refusal ? refusal.getMessage() : cause;
            return replica.setUnknownBecause(String.valueOf(reason)).build();
        }
        return replica.setLogStartOffset(known.getLogStartOffset())
                .setHighWatermark(known.getHighWatermark())
                .setLastIndex(known.getLastIndex())
                .setLastTerm(known.getLastTerm())
                .setFailure(known.getFailure())
                .setSalvageable(known.getRaftFilesDamaged())
                .build();
    }

    private static void requireUsable(RecoverableReplica survivor, PartitionName name) {
        String obstacle = survivor.getUnknownBecause().isEmpty() ? survivor.getFailure() : survivor.getUnknownBecause();
        if (!obstacle.isEmpty() && !survivor.getSalvageable()) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "partition " + name + " cannot be recovered from broker " + survivor.getBrokerId()
                            + ", whose replica is not usable: " + obstacle
                            + "; nothing was changed. Fix that or name another broker; if no replica is usable,"
                            + " restart the partition without its records with --empty-on",
                    Map.of("broker_id", Integer.toString(survivor.getBrokerId())));
        }
    }

    private RecoverPartitionResponse response(List<RecoverableReplica> replicas, Optional<Operation> operation) {
        RecoverPartitionResponse.Builder response =
                RecoverPartitionResponse.newBuilder().addAllReplicas(replicas);
        operation.ifPresent(begun -> response.setOperation(OperationDescriptions.describe(begun, requests.image())));
        return response.build();
    }
}
