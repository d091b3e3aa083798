package io.flotilla.client.admin;

import io.flotilla.client.AccessOperation;
import io.flotilla.client.AccessResource;
import io.flotilla.client.Admin;
import io.flotilla.client.BackupAdmin;
import io.flotilla.client.BrokerAddress;
import io.flotilla.client.BrokerDescription;
import io.flotilla.client.BrokerReport;
import io.flotilla.client.BrokerStatus;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.ClusterDescription;
import io.flotilla.client.ClusterRecoveryPlan;
import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.DeletedTopic;
import io.flotilla.client.GroupAdmin;
import io.flotilla.client.NewTopic;
import io.flotilla.client.OperationDescription;
import io.flotilla.client.OperationPlan;
import io.flotilla.client.Position;
import io.flotilla.client.RecoverableReplica;
import io.flotilla.client.RuntimeSetting;
import io.flotilla.client.TopicDescription;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.TopicSummary;
import io.flotilla.client.metadata.MetadataCache;
import io.flotilla.client.metadata.OffsetFetcher;
import io.flotilla.client.transport.BlockingCalls;
import io.flotilla.client.transport.BrokerCalls;
import io.flotilla.client.transport.WirePartition;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.KeyHash;
import io.flotilla.protocol.v1.AddPartitionsRequest;
import io.flotilla.protocol.v1.AlterTopicConfigRequest;
import io.flotilla.protocol.v1.ClusterServiceGrpc;
import io.flotilla.protocol.v1.CreateTopicRequest;
import io.flotilla.protocol.v1.DeleteTopicRequest;
import io.flotilla.protocol.v1.DescribeBrokerRequest;
import io.flotilla.protocol.v1.DescribeClusterRequest;
import io.flotilla.protocol.v1.DescribeTopicsRequest;
import io.flotilla.protocol.v1.ListDeletedTopicsRequest;
import io.flotilla.protocol.v1.ListTopicsRequest;
import io.flotilla.protocol.v1.PlanTopicChangeRequest;
import io.flotilla.protocol.v1.TopicServiceGrpc;
import io.flotilla.protocol.v1.TrimPartitionRequest;
import io.flotilla.protocol.v1.UndeleteTopicRequest;
import io.grpc.MethodDescriptor;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/**
 * Implements {@link Admin}.
 *
 * <p>Threading: thread-safe.
 */
public final class FlotillaAdmin implements Admin {
    private final ClientSettings settings;
    private final BrokerCalls calls;
    private final MetadataCache metadata;
    private final OffsetFetcher offsets;
    private final LeaderCalls leaders;
    private final ControlCalls control;
    private final GroupAdmin groups;

    public FlotillaAdmin(
            ClientSettings settings,
            BrokerCalls calls,
            MetadataCache metadata,
            OffsetFetcher offsets,
            LeaderCalls leaders,
            GroupAdmin groups) {
        this.settings = settings;
        this.calls = calls;
        this.metadata = metadata;
        this.offsets = offsets;
        this.leaders = leaders;
        this.control = new ControlCalls(settings, calls);
        this.groups = groups;
    }

    @Override
    public TopicDescription createTopic(NewTopic topic) {
        CreateTopicRequest request =
                creation(topic).setRequestId(ControlCalls.randomId()).build();
        try {
            return WireDescriptions.topic(
                    call(TopicServiceGrpc.getCreateTopicMethod(), request).getTopic());
        } catch (LogException failure) {
            if (failure.code() != ErrorCode.TOPIC_ALREADY_EXISTS || !BrokerCalls.wasRetried(failure)) {
                throw failure;
            }
            TopicDescription existing = describeWhenVisible(topic.name());
            if (!hasShapeOf(topic, existing)) {
                throw failure;
            }
            return existing;
        }
    }

    @Override
    public BackupAdmin backup() {
        return new FlotillaBackupAdmin(settings, calls);
    }

    private static CreateTopicRequest.Builder creation(NewTopic topic) {
        return CreateTopicRequest.newBuilder()
                .setName(topic.name())
                .setPartitionCount(topic.partitionCount())
                .setReplicationFactor(topic.replicationFactor())
                .putAllConfig(topic.config());
    }

    @Override
    public TopicDescription planTopic(NewTopic topic) {
        return plan(PlanTopicChangeRequest.newBuilder().setCreate(creation(topic)));
    }

    @Override
    public TopicDescription planPartitions(String topic, int newTotalCount) {
        return plan(PlanTopicChangeRequest.newBuilder()
                .setAddPartitions(
                        AddPartitionsRequest.newBuilder().setTopic(topic).setNewTotalCount(newTotalCount)));
    }

    @Override
    public TopicDescription planTopicConfig(String topic, Map<String, String> set, Collection<String> unset) {
        return plan(PlanTopicChangeRequest.newBuilder().setAlterConfig(alteration(topic, set, unset)));
    }

    private TopicDescription plan(PlanTopicChangeRequest.Builder request) {
        return WireDescriptions.topic(call(TopicServiceGrpc.getPlanTopicChangeMethod(), request.build())
                .getTopic());
    }

    /** Describes a topic that is known to exist, retrying for a while if the broker does not know it yet. */
    private TopicDescription describeWhenVisible(String name) {
        long startNanos = System.nanoTime();
        while (true) {
            try {
                return describeTopic(name);
            } catch (LogException unknown) {
                boolean late =
                        System.nanoTime() - startNanos >= settings.topicGrace().toNanos();
                if (unknown.code() != ErrorCode.UNKNOWN_TOPIC || late) {
                    throw unknown;
                }
            }
            try {
                TimeUnit.NANOSECONDS.sleep(settings.retryBackoffMin().toNanos());
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new Refused(ErrorCode.TIMEOUT, "interrupted while waiting for brokers to know topic " + name);
            }
        }
    }

    private static boolean hasShapeOf(NewTopic wanted, TopicDescription existing) {
        return (wanted.partitionCount() == 0 || wanted.partitionCount() == existing.partitionCount())
                && (wanted.replicationFactor() == 0 || wanted.replicationFactor() == existing.replicationFactor())
                && existing.config().entrySet().containsAll(wanted.config().entrySet());
    }

    @Override
    public TopicDescription addPartitions(String topic, int newTotalCount) {
        AddPartitionsRequest request = AddPartitionsRequest.newBuilder()
                .setRequestId(ControlCalls.randomId())
                .setTopic(topic)
                .setNewTotalCount(newTotalCount)
                .build();
        return changed(call(TopicServiceGrpc.getAddPartitionsMethod(), request).getTopic());
    }

    @Override
    public TopicDescription alterTopicConfig(String topic, Map<String, String> set, Collection<String> unset) {
        AlterTopicConfigRequest request = alteration(topic, set, unset)
                .setRequestId(ControlCalls.randomId())
                .build();
        return changed(
                call(TopicServiceGrpc.getAlterTopicConfigMethod(), request).getTopic());
    }

    private static AlterTopicConfigRequest.Builder alteration(
            String topic, Map<String, String> set, Collection<String> unset) {
        return AlterTopicConfigRequest.newBuilder()
                .setTopic(topic)
                .putAllSet(set)
                .addAllUnset(unset);
    }

    /** Expires the cached metadata, so that this client's producers see the change. */
    private TopicDescription changed(io.flotilla.protocol.v1.TopicDescription topic) {
        metadata.expire(topic.getName());
        return WireDescriptions.topic(topic);
    }

    @Override
    public void deleteTopic(String name) {
        delete(name, false);
    }

    @Override
    public void deleteTopicNow(String nameOrId) {
        delete(nameOrId, true);
    }

    private void delete(String name, boolean now) {
        DeleteTopicRequest request = DeleteTopicRequest.newBuilder()
                .setRequestId(ControlCalls.randomId())
                .setName(name)
                .setNow(now)
                .build();
        try {
            call(TopicServiceGrpc.getDeleteTopicMethod(), request);
        } catch (LogException failure) {
            if (failure.code() != ErrorCode.UNKNOWN_TOPIC || !BrokerCalls.wasRetried(failure)) {
                throw failure;
            }
        }
        metadata.forget(name);
    }

    @Override
    public TopicDescription undeleteTopic(String nameOrId) {
        UndeleteTopicRequest request = UndeleteTopicRequest.newBuilder()
                .setRequestId(ControlCalls.randomId())
                .setNameOrId(nameOrId)
                .build();
        try {
            return WireDescriptions.topic(
                    call(TopicServiceGrpc.getUndeleteTopicMethod(), request).getTopic());
        } catch (LogException failure) {
            if (failure.code() != ErrorCode.UNKNOWN_TOPIC || !BrokerCalls.wasRetried(failure)) {
                throw failure;
            }
            return describeWhenVisible(nameOrId); // an attempt whose response was lost has restored it
        }
    }

    @Override
    public List<DeletedTopic> listDeletedTopics() {
        return call(TopicServiceGrpc.getListDeletedTopicsMethod(), ListDeletedTopicsRequest.getDefaultInstance())
                .getTopicsList()
                .stream()
                .map(WireDescriptions::deletedTopic)
                .toList();
    }

    @Override
    public List<TopicSummary> listTopics() {
        return call(TopicServiceGrpc.getListTopicsMethod(), ListTopicsRequest.getDefaultInstance())
                .getTopicsList()
                .stream()
                .map(WireDescriptions::summary)
                .sorted(Comparator.comparing(TopicSummary::name))
                .toList();
    }

    @Override
    public TopicDescription describeTopic(String name) {
        return describeTopic(name, true);
    }

    private TopicDescription describeTopic(String name, boolean askReplicas) {
        return describeTopics(List.of(name), askReplicas).stream()
                .filter(topic -> topic.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new Refused(ErrorCode.UNKNOWN_TOPIC, "there is no topic " + name));
    }

    @Override
    public List<TopicDescription> describeTopics(Collection<String> names) {
        return describeTopics(names, true);
    }

    private List<TopicDescription> describeTopics(Collection<String> names, boolean askReplicas) {
        DescribeTopicsRequest request = DescribeTopicsRequest.newBuilder()
                .addAllNames(names)
                .setAskReplicas(askReplicas)
                .build();
        return call(TopicServiceGrpc.getDescribeTopicsMethod(), request).getTopicsList().stream()
                .map(WireDescriptions::topic)
                .sorted(Comparator.comparing(TopicDescription::name))
                .toList();
    }

    @Override
    public ClusterDescription describeCluster() {
        ClusterDescription cluster = WireDescriptions.cluster(
                call(ClusterServiceGrpc.getDescribeClusterMethod(), DescribeClusterRequest.getDefaultInstance()));
        calls.brokers()
                .setFallback(cluster.brokers().stream()
                        .map(BrokerDescription::address)
                        .toList());
        return cluster;
    }

    @Override
    public BrokerStatus describeBroker(BrokerAddress address) {
        return describeBroker(address, DescribeBrokerRequest.getDefaultInstance())
                .status();
    }

    @Override
    public BrokerStatus brokerStatistics(BrokerAddress address, Optional<TopicPartition> partition) {
        DescribeBrokerRequest.Builder request =
                DescribeBrokerRequest.newBuilder().setWithStatistics(true);
        partition.map(WirePartition::toProto).ifPresent(request::setPartition);
        return describeBroker(address, request.build()).status();
    }

    @Override
    public BrokerReport brokerReport(BrokerAddress address, boolean withStatistics) {
        return describeBroker(
                address,
                DescribeBrokerRequest.newBuilder()
                        .setWithStatistics(withStatistics)
                        .build());
    }

    @Override
    public List<BrokerReport.Setting> brokerSettings(BrokerAddress address) {
        DescribeBrokerRequest request =
                DescribeBrokerRequest.newBuilder().setWithSettings(true).build();
        return WireBrokers.settings(BlockingCalls.await(
                calls.call(address, ClusterServiceGrpc.getDescribeBrokerMethod(), request, settings.attemptTimeout())));
    }

    private BrokerReport describeBroker(BrokerAddress address, DescribeBrokerRequest request) {
        return WireBrokers.report(
                BlockingCalls.await(calls.call(
                        address, ClusterServiceGrpc.getDescribeBrokerMethod(), request, settings.attemptTimeout())),
                request);
    }

    @Override
    public BrokerStatus describeBroker(int brokerId) {
        return describeBroker(broker(brokerId).address());
    }

    private BrokerDescription broker(int brokerId) {
        List<BrokerDescription> brokers = describeCluster().brokers();
        return brokers.stream()
                .filter(known -> known.brokerId() == brokerId)
                .findFirst()
                .orElseThrow(() -> new Refused(
                        ErrorCode.BROKER_NOT_AVAILABLE,
                        "the cluster has no broker " + brokerId + ", only "
                                + brokers.stream()
                                        .map(BrokerDescription::brokerId)
                                        .toList()));
    }

    @Override
    public Map<TopicPartition, Long> listOffsets(Map<TopicPartition, Position> positions) {
        return BlockingCalls.await(offsets.find(positions, settings.requestTimeout()));
    }

    @Override
    public Optional<ConsumerRecord> get(String topic, byte[] key) {
        return get(
                new TopicPartition(
                        topic,
                        KeyHash.partitionOf(key, describeTopic(topic, false).partitionCount())),
                key);
    }

    @Override
    public Optional<ConsumerRecord> get(TopicPartition partition, byte[] key) {
        return KeyCalls.get(leaders, partition, key, settings.requestTimeout());
    }

    @Override
    public long trim(TopicPartition partition, long offset) {
        return BlockingCalls.await(leaders.call(
                        partition,
                        TopicServiceGrpc.getTrimPartitionMethod(),
                        named -> TrimPartitionRequest.newBuilder()
                                .setPartition(named)
                                .setOffset(offset)
                                .build(),
                        settings.requestTimeout()))
                .getLogStartOffset();
    }

    @Override
    public BrokerDescription drainBroker(int brokerId) {
        return control.drain(brokerId, true);
    }

    @Override
    public BrokerDescription undrainBroker(int brokerId) {
        return control.drain(brokerId, false);
    }

    @Override
    public OperationDescription decommissionBroker(int brokerId) {
        return control.decommission(brokerId);
    }

    @Override
    public OperationDescription movePartition(TopicPartition partition, List<Integer> brokerIds) {
        return control.move(partition, brokerIds);
    }

    @Override
    public List<RecoverableReplica> recoverableReplicas(TopicPartition partition, int survivorBrokerId) {
        return control.recoverableReplicas(partition, survivorBrokerId);
    }

    @Override
    public OperationDescription recoverPartition(TopicPartition partition, int survivorBrokerId, String acceptLoss) {
        return control.recover(partition, survivorBrokerId, acceptLoss);
    }

    @Override
    public OperationDescription changeReplicationFactor(String topic, int replicationFactor) {
        return control.changeReplicationFactor(topic, replicationFactor);
    }

    @Override
    public OperationDescription rebalance() {
        return control.rebalance();
    }

    @Override
    public OperationPlan planDecommission(int brokerId) {
        return control.planDecommission(brokerId);
    }

    @Override
    public OperationPlan planRebalance() {
        return control.planRebalance();
    }

    @Override
    public void checkPermission(AccessOperation operation, AccessResource resource) {
        control.checkPermission(operation, resource);
    }

    @Override
    public List<RecoverableReplica> planEmptyRestart(TopicPartition partition, int brokerId) {
        return control.planEmptyRestart(partition, brokerId);
    }

    @Override
    public ClusterRecoveryPlan planClusterRecovery() {
        return control.recoverCluster(List.of());
    }

    @Override
    public ClusterRecoveryPlan recoverCluster(List<Integer> lostBrokerIds) {
        if (lostBrokerIds.isEmpty()) { // that would make it a dry run
            throw new Refused(ErrorCode.INVALID_REQUEST, "the loss is not accepted; name the lost brokers");
        }
        return control.recoverCluster(lostBrokerIds);
    }

    @Override
    public OperationDescription restartPartitionEmpty(TopicPartition partition, int brokerId, String acceptLoss) {
        return control.restartEmpty(partition, brokerId, acceptLoss);
    }

    @Override
    public int upgradeCluster(OptionalInt featureLevel) {
        return control.upgrade(featureLevel);
    }

    @Override
    public List<RuntimeSetting> settings() {
        return control.settings();
    }

    @Override
    public List<RuntimeSetting> alterSettings(OptionalInt brokerId, Map<String, String> set, Collection<String> unset) {
        return control.alterSettings(brokerId, set, unset, false);
    }

    @Override
    public List<RuntimeSetting> planSettings(OptionalInt brokerId, Map<String, String> set, Collection<String> unset) {
        return control.alterSettings(brokerId, set, unset, true);
    }

    @Override
    public Map<String, String> logLevels(int brokerId) {
        return control.logLevels(broker(brokerId).address());
    }

    @Override
    public Map<String, String> alterLogLevels(int brokerId, Map<String, String> set, Collection<String> unset) {
        return control.alterLogLevels(broker(brokerId), set, unset);
    }

    @Override
    public List<OperationDescription> operations() {
        return control.operations();
    }

    @Override
    public OperationDescription operation(String id) {
        return control.operation(id);
    }

    @Override
    public OperationDescription cancelOperation(String id) {
        return control.cancel(id);
    }

    @Override
    public GroupAdmin groups() {
        return groups;
    }

    private <Q, R> R call(MethodDescriptor<Q, R> method, Q request) {
        return BlockingCalls.await(calls.callAny(method, request, settings.requestTimeout()));
    }
}
