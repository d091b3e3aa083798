package io.flotilla.client.admin;

import io.flotilla.client.AccessOperation;
import io.flotilla.client.AccessResource;
import io.flotilla.client.BrokerAddress;
import io.flotilla.client.BrokerDescription;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.ClusterRecoveryPlan;
import io.flotilla.client.OperationDescription;
import io.flotilla.client.OperationPlan;
import io.flotilla.client.RecoverableReplica;
import io.flotilla.client.RuntimeSetting;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.transport.BlockingCalls;
import io.flotilla.client.transport.BrokerCalls;
import io.flotilla.client.transport.WirePartition;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.v1.AlterLogLevelsRequest;
import io.flotilla.protocol.v1.AlterSettingsRequest;
import io.flotilla.protocol.v1.CancelOperationRequest;
import io.flotilla.protocol.v1.ChangeReplicationFactorRequest;
import io.flotilla.protocol.v1.CheckPermissionRequest;
import io.flotilla.protocol.v1.ClusterServiceGrpc;
import io.flotilla.protocol.v1.DecommissionBrokerRequest;
import io.flotilla.protocol.v1.DecommissionJob;
import io.flotilla.protocol.v1.DescribeClusterRequest;
import io.flotilla.protocol.v1.DescribeClusterResponse;
import io.flotilla.protocol.v1.DrainBrokerRequest;
import io.flotilla.protocol.v1.GetOperationRequest;
import io.flotilla.protocol.v1.ListLogLevelsRequest;
import io.flotilla.protocol.v1.ListOperationsRequest;
import io.flotilla.protocol.v1.ListSettingsRequest;
import io.flotilla.protocol.v1.MovePartitionRequest;
import io.flotilla.protocol.v1.OperationServiceGrpc;
import io.flotilla.protocol.v1.PartitionServiceGrpc;
import io.flotilla.protocol.v1.PlanOperationRequest;
import io.flotilla.protocol.v1.RebalanceClusterRequest;
import io.flotilla.protocol.v1.RebalanceJob;
import io.flotilla.protocol.v1.RecoverClusterRequest;
import io.flotilla.protocol.v1.RecoverPartitionRequest;
import io.flotilla.protocol.v1.RecoverPartitionResponse;
import io.flotilla.protocol.v1.RecoveryServiceGrpc;
import io.flotilla.protocol.v1.RestartPartitionEmptyRequest;
import io.flotilla.protocol.v1.RestartPartitionEmptyResponse;
import io.flotilla.protocol.v1.SettingsServiceGrpc;
import io.flotilla.protocol.v1.UpgradeClusterRequest;
import io.grpc.MethodDescriptor;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Calls to the control plane. A request that starts an operation chooses the operation's id, so that a retry does not
 * start a second one.
 *
 * <p>Threading: thread-safe; calls block.
 */
final class ControlCalls {
    /** Brokers that support this feature level can plan operations, check permissions and restart partitions. */
    private static final int NEWER_METHODS_LEVEL = 5;

    private final ClientSettings settings;
    private final BrokerCalls calls;

    ControlCalls(ClientSettings settings, BrokerCalls calls) {
        this.settings = settings;
        this.calls = calls;
    }

    BrokerDescription drain(int brokerId, boolean draining) {
        DrainBrokerRequest request = DrainBrokerRequest.newBuilder()
                .setBrokerId(brokerId)
                .setDraining(draining)
                .build();
        return WireDescriptions.broker(
                call(ClusterServiceGrpc.getDrainBrokerMethod(), request).getBroker());
    }

    OperationDescription decommission(int brokerId) {
        DecommissionBrokerRequest request = DecommissionBrokerRequest.newBuilder()
                .setBrokerId(brokerId)
                .setOperationId(randomId())
                .build();
        return WireOperations.operation(
                call(ClusterServiceGrpc.getDecommissionBrokerMethod(), request).getOperation());
    }

    OperationDescription move(TopicPartition partition, List<Integer> brokerIds) {
        MovePartitionRequest request = MovePartitionRequest.newBuilder()
                .setPartition(WirePartition.toProto(partition))
                .addAllBrokerIds(brokerIds)
                .setOperationId(randomId())
                .build();
        return WireOperations.operation(
                call(PartitionServiceGrpc.getMovePartitionMethod(), request).getOperation());
    }

    List<RecoverableReplica> recoverableReplicas(TopicPartition partition, int survivorBrokerId) {
        return recovery(partition, survivorBrokerId, "").getReplicasList().stream()
                .map(WireOperations::recoverable)
                .toList();
    }

    OperationDescription recover(TopicPartition partition, int survivorBrokerId, String acceptLoss) {
        requireAccepted(partition, acceptLoss);
        return WireOperations.operation(
                recovery(partition, survivorBrokerId, acceptLoss).getOperation());
    }

    private static void requireAccepted(TopicPartition partition, String acceptLoss) {
        if (acceptLoss.isEmpty()) { // an empty value would make it a dry run
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "the loss is not accepted; name the partition once more: " + partition.topic() + "-"
                            + partition.partition());
        }
    }

    List<RecoverableReplica> planEmptyRestart(TopicPartition partition, int brokerId) {
        return emptyRestart(partition, brokerId, "").getReplicasList().stream()
                .map(WireOperations::recoverable)
                .toList();
    }

    OperationDescription restartEmpty(TopicPartition partition, int brokerId, String acceptLoss) {
        requireAccepted(partition, acceptLoss);
        return WireOperations.operation(
                emptyRestart(partition, brokerId, acceptLoss).getOperation());
    }

    private RestartPartitionEmptyResponse emptyRestart(TopicPartition partition, int brokerId, String acceptLoss) {
        RestartPartitionEmptyRequest request = RestartPartitionEmptyRequest.newBuilder()
                .setPartition(WirePartition.toProto(partition))
                .setBrokerId(brokerId)
                .setAcceptLoss(acceptLoss)
                .setOperationId(randomId())
                .build();
        return callIfSupported(PartitionServiceGrpc.getRestartPartitionEmptyMethod(), request);
    }

    private RecoverPartitionResponse recovery(TopicPartition partition, int survivorBrokerId, String acceptLoss) {
        RecoverPartitionRequest request = RecoverPartitionRequest.newBuilder()
                .setPartition(WirePartition.toProto(partition))
                .setSurvivorBrokerId(survivorBrokerId)
                .setAcceptLoss(acceptLoss)
                .setOperationId(randomId())
                .build();
        return call(PartitionServiceGrpc.getRecoverPartitionMethod(), request);
    }

    /** @param lostBrokerIds empty for a dry run */
    ClusterRecoveryPlan recoverCluster(List<Integer> lostBrokerIds) {
        RecoverClusterRequest request = RecoverClusterRequest.newBuilder()
                .addAllLostBrokerIds(lostBrokerIds)
                .build();
        return WireOperations.recovery(call(RecoveryServiceGrpc.getRecoverClusterMethod(), request));
    }

    OperationDescription changeReplicationFactor(String topic, int replicationFactor) {
        ChangeReplicationFactorRequest request = ChangeReplicationFactorRequest.newBuilder()
                .setTopic(topic)
                .setReplicationFactor(replicationFactor)
                .setOperationId(randomId())
                .build();
        return WireOperations.operation(call(PartitionServiceGrpc.getChangeReplicationFactorMethod(), request)
                .getOperation());
    }

    OperationDescription rebalance() {
        RebalanceClusterRequest request =
                RebalanceClusterRequest.newBuilder().setOperationId(randomId()).build();
        return WireOperations.operation(
                call(ClusterServiceGrpc.getRebalanceClusterMethod(), request).getOperation());
    }

    OperationPlan planDecommission(int brokerId) {
        return plan(PlanOperationRequest.newBuilder()
                .setDecommission(DecommissionJob.newBuilder().setBrokerId(brokerId)));
    }

    OperationPlan planRebalance() {
        return plan(PlanOperationRequest.newBuilder().setRebalance(RebalanceJob.getDefaultInstance()));
    }

    private OperationPlan plan(PlanOperationRequest.Builder request) {
        return WireOperations.plan(callIfSupported(OperationServiceGrpc.getPlanOperationMethod(), request.build()));
    }

    void checkPermission(AccessOperation operation, AccessResource resource) {
        CheckPermissionRequest request = CheckPermissionRequest.newBuilder()
                .setOperation(WireAccess.toProto(operation))
                .setResourceType(WireAccess.toProto(resource.type()))
                .setResourceName(resource.name())
                .build();
        callIfSupported(ClusterServiceGrpc.getCheckPermissionMethod(), request);
    }

    int upgrade(OptionalInt featureLevel) {
        UpgradeClusterRequest request = UpgradeClusterRequest.newBuilder()
                .setFeatureLevel(featureLevel.orElse(0))
                .build();
        return call(ClusterServiceGrpc.getUpgradeClusterMethod(), request).getFeatureLevel();
    }

    List<RuntimeSetting> settings() {
        return settingsOf(
                callIfSupported(SettingsServiceGrpc.getListSettingsMethod(), ListSettingsRequest.getDefaultInstance())
                        .getSettingsList());
    }

    List<RuntimeSetting> alterSettings(
            OptionalInt brokerId, Map<String, String> set, Collection<String> unset, boolean dryRun) {
        AlterSettingsRequest.Builder request = AlterSettingsRequest.newBuilder()
                .setDryRun(dryRun)
                .putAllSet(set)
                .addAllUnset(unset);
        brokerId.ifPresent(request::setBrokerId);
        return settingsOf(callIfSupported(SettingsServiceGrpc.getAlterSettingsMethod(), request.build())
                .getSettingsList());
    }

    private static List<RuntimeSetting> settingsOf(List<io.flotilla.protocol.v1.RuntimeSetting> messages) {
        return messages.stream()
                .map(setting -> new RuntimeSetting(
                        setting.hasBrokerId() ? OptionalInt.of(setting.getBrokerId()) : OptionalInt.empty(),
                        setting.getName(),
                        setting.getValue()))
                .toList();
    }

    Map<String, String> logLevels(BrokerAddress broker) {
        return sorted(callIfSupported(
                        broker, SettingsServiceGrpc.getListLogLevelsMethod(), ListLogLevelsRequest.getDefaultInstance())
                .getLevelsMap());
    }

    Map<String, String> alterLogLevels(BrokerDescription broker, Map<String, String> set, Collection<String> unset) {
        AlterLogLevelsRequest request = AlterLogLevelsRequest.newBuilder()
                .setBrokerId(broker.brokerId())
                .putAllSet(set)
                .addAllUnset(unset)
                .build();
        return sorted(callIfSupported(broker.address(), SettingsServiceGrpc.getAlterLogLevelsMethod(), request)
                .getLevelsMap());
    }

    private static Map<String, String> sorted(Map<String, String> levels) {
        return Collections.unmodifiableMap(new TreeMap<>(levels));
    }

    List<OperationDescription> operations() {
        return call(OperationServiceGrpc.getListOperationsMethod(), ListOperationsRequest.getDefaultInstance())
                .getOperationsList()
                .stream()
                .map(WireOperations::operation)
                .toList();
    }

    OperationDescription operation(String id) {
        GetOperationRequest request =
                GetOperationRequest.newBuilder().setOperationId(id).build();
        return WireOperations.operation(call(OperationServiceGrpc.getGetOperationMethod(), request));
    }

    OperationDescription cancel(String id) {
        CancelOperationRequest request =
                CancelOperationRequest.newBuilder().setOperationId(id).build();
        return WireOperations.operation(
                call(OperationServiceGrpc.getCancelOperationMethod(), request).getOperation());
    }

    static String randomId() {
        UUID id = UUID.randomUUID();
        return HexFormat.of().toHexDigits(id.getMostSignificantBits())
                + HexFormat.of().toHexDigits(id.getLeastSignificantBits());
    }

    private <Q, R> R call(MethodDescriptor<Q, R> method, Q request) {
        return BlockingCalls.await(calls.callAny(method, request, settings.requestTimeout()));
    }

    /**
     * Release 0.2.0 responds to an unknown method as if it were still starting, which would be retried until the
     * timeout.
     */
    private <Q, R> R callIfSupported(MethodDescriptor<Q, R> method, Q request) {
        requireSupport(
                call(ClusterServiceGrpc.getDescribeClusterMethod(), DescribeClusterRequest.getDefaultInstance()),
                method);
        return call(method, request);
    }

    /** Makes one attempt at one broker. */
    private <Q, R> R callIfSupported(BrokerAddress broker, MethodDescriptor<Q, R> method, Q request) {
        requireSupport(
                BlockingCalls.await(calls.call(
                        broker,
                        ClusterServiceGrpc.getDescribeClusterMethod(),
                        DescribeClusterRequest.getDefaultInstance(),
                        settings.attemptTimeout())),
                method);
        return BlockingCalls.await(calls.call(broker, method, request, settings.attemptTimeout()));
    }

    private static void requireSupport(DescribeClusterResponse responder, MethodDescriptor<?, ?> method) {
        if (responder.getSupportedFeatureLevel() < NEWER_METHODS_LEVEL) {
            throw new Refused(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "the broker's release does not have " + method.getBareMethodName()
                            + "; nothing was changed. Upgrade the brokers to 0.3.0 or later");
        }
    }
}
