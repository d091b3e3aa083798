package io.flotilla.broker;

import io.flotilla.broker.access.Security;
import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.config.listener.ClientListener;
import io.flotilla.broker.config.listener.KafkaLimits;
import io.flotilla.broker.group.CoordinatorLookup;
import io.flotilla.broker.kafka.Handlers;
import io.flotilla.broker.kafka.access.AccessHandlers;
import io.flotilla.broker.kafka.admin.AdminHandlers;
import io.flotilla.broker.kafka.admin.AutoTopicCreator;
import io.flotilla.broker.kafka.codec.Api;
import io.flotilla.broker.kafka.data.DeleteRecordsHandler;
import io.flotilla.broker.kafka.data.DescribeProducersHandler;
import io.flotilla.broker.kafka.data.DescribeTopicPartitionsHandler;
import io.flotilla.broker.kafka.data.FetchHandler;
import io.flotilla.broker.kafka.data.FetchSessions;
import io.flotilla.broker.kafka.data.FirstElectionAwaiter;
import io.flotilla.broker.kafka.data.ListOffsetsHandler;
import io.flotilla.broker.kafka.data.MetadataHandler;
import io.flotilla.broker.kafka.data.OffsetForLeaderEpochHandler;
import io.flotilla.broker.kafka.data.ProduceHandler;
import io.flotilla.broker.kafka.data.ReplicaReportCache;
import io.flotilla.broker.kafka.data.ReplicaSelector;
import io.flotilla.broker.kafka.data.TopicCreator;
import io.flotilla.broker.kafka.group.FindCoordinatorHandler;
import io.flotilla.broker.kafka.group.admin.ConsumerGroupDescribeHandler;
import io.flotilla.broker.kafka.group.admin.DeleteGroupsHandler;
import io.flotilla.broker.kafka.group.admin.DescribeGroupsHandler;
import io.flotilla.broker.kafka.group.admin.GroupReader;
import io.flotilla.broker.kafka.group.admin.ListGroupsHandler;
import io.flotilla.broker.kafka.group.admin.OffsetDeleteHandler;
import io.flotilla.broker.kafka.group.classic.ClassicGroups;
import io.flotilla.broker.kafka.group.classic.HeartbeatHandler;
import io.flotilla.broker.kafka.group.classic.JoinGroupHandler;
import io.flotilla.broker.kafka.group.classic.LeaveGroupHandler;
import io.flotilla.broker.kafka.group.classic.SyncGroupHandler;
import io.flotilla.broker.kafka.group.consumer.ConsumerGroupHeartbeatHandler;
import io.flotilla.broker.kafka.group.consumer.ConsumerGroupMembers;
import io.flotilla.broker.kafka.group.offsets.OffsetCommitHandler;
import io.flotilla.broker.kafka.group.offsets.OffsetFetchHandler;
import io.flotilla.broker.kafka.net.SocketServer;
import io.flotilla.broker.kafka.sasl.SaslHandlers;
import io.flotilla.broker.kafka.transaction.TransactionHandlers;
import io.flotilla.broker.metadata.BrokerMetadata;
import io.flotilla.broker.metrics.ClientMetrics;
import io.flotilla.broker.metrics.Metric;
import io.flotilla.broker.metrics.Samples;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.broker.peer.ReplicaSurvey;
import io.flotilla.broker.produce.ByteBudget;
import io.flotilla.broker.service.DataServices;
import io.flotilla.broker.topic.TopicAdmin;
import io.flotilla.broker.transaction.TransactionRouter;
import io.flotilla.manager.ClusterMetadata;
import io.flotilla.raftlog.partition.Partition.Listening;
import io.flotilla.raftlog.partition.replica.PartitionHost;
import io.flotilla.thirdparty.kafka.common.message.ConsumerGroupDescribeRequestData;
import io.flotilla.thirdparty.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import io.flotilla.thirdparty.kafka.common.message.DeleteGroupsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DeleteRecordsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeGroupsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeProducersRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeTopicPartitionsRequestData;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData;
import io.flotilla.thirdparty.kafka.common.message.FindCoordinatorRequestData;
import io.flotilla.thirdparty.kafka.common.message.HeartbeatRequestData;
import io.flotilla.thirdparty.kafka.common.message.JoinGroupRequestData;
import io.flotilla.thirdparty.kafka.common.message.LeaveGroupRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListGroupsRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListOffsetsRequestData;
import io.flotilla.thirdparty.kafka.common.message.MetadataRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetDeleteRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetFetchRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetForLeaderEpochRequestData;
import io.flotilla.thirdparty.kafka.common.message.ProduceRequestData;
import io.flotilla.thirdparty.kafka.common.message.SyncGroupRequestData;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The Kafka listener: connects the {@link SocketServer} to the request handlers. It is idle on a broker without a Kafka port.
 *
 * <p>Threading: every method may be called by any thread.
 */
final class KafkaListener implements AutoCloseable {
    private final Optional<SocketServer> port;
    private final KafkaLimits limits;
    private final BrokerThreads threads;
    private final ByteBudget fetched;
    private final Security security;
    private volatile @Nullable ClassicGroups members;
    private volatile @Nullable Listening following;

    private KafkaListener(
            Optional<SocketServer> port,
            KafkaLimits limits,
            ByteBudget fetched,
            BrokerThreads threads,
            Security security) {
        this.port = port;
        this.limits = limits;
        this.threads = threads;
        this.fetched = fetched;
        this.security = security;
    }

    /**
     * Binds the ports, if any are configured. They refuse connections until {@link #open}. The caller owns the listener.
     *
     * @param budget limits the bytes of batches that were received and have no response yet
     */
    static KafkaListener reserve(BrokerConfig config, ByteBudget budget, BrokerThreads threads, Security security)
            throws IOException {
        KafkaLimits limits = config.kafkaLimits();
        List<ClientListener> listeners = config.listeners().kafkaListeners();
        ByteBudget fetched = new ByteBudget(limits.fetchInFlightBytesMax());
        Optional<SocketServer> port = listeners.isEmpty()
                ? Optional.empty()
                : Optional.of(SocketServer.reserve(
                        listeners, limits, config.sasl(), budget, fetched, threads.requests(), security));
        return new KafkaListener(port, limits, fetched, threads, security);
    }

    /**
     * Starts serving clients.
     *
     * @throws IOException if a port has been taken since {@link #reserve}
     */
    void open(
            BrokerConfig config,
            BrokerMetadata metadata,
            PartitionHost partitions,
            PeerClient peerClient,
            DataServices services,
            CoordinatorLookup groups,
            TransactionRouter transactions,
            ClientMetrics metrics)
            throws IOException {
        TopicAdmin topics = new TopicAdmin(
                config.nodeId(), metadata, config.topicDefaults(), Clock.systemUTC(), threads.requests());
        Handlers handlers = new Handlers(metrics);
        addData(
                handlers,
                config,
                metadata,
                services,
                metrics,
                topics,
                new ReplicaReportCache(
                        new ReplicaSurvey(config.nodeId(), partitions, peerClient)::query, System::nanoTime));
        AdminHandlers.add(handlers, config, metadata, topics, partitions, peerClient);
        AccessHandlers.add(handlers, security, metadata);
        SaslHandlers.add(handlers, security.mode());
        port.ifPresent(opened -> {
            ClassicGroups classic = ClassicGroups.start(groups, threads.timer());
            members = classic;
            ConsumerGroupMembers heartbeats = new ConsumerGroupMembers(groups);
            addGroups(handlers, config, metadata, groups, classic);
            TransactionHandlers.add(
                    handlers,
                    config.transactions(),
                    metadata,
                    services,
                    transactions,
                    new OffsetCommitHandler(groups, classic));
            handlers.with(
                    Api.CONSUMER_GROUP_HEARTBEAT,
                    ConsumerGroupHeartbeatRequestData.class,
                    new ConsumerGroupHeartbeatHandler(heartbeats, config.groups()));
            addGroupAdmin(handlers, new GroupReader(groups), heartbeats);
        });
        if (port.isPresent()) {
            ListenerOpener opener = new ListenerOpener(config, port.get(), handlers);
            following = metadata.listen(opener::onImage);
            opener.open(metadata.image());
        }
    }

    private void addData(
            Handlers handlers,
            BrokerConfig config,
            ClusterMetadata metadata,
            DataServices services,
            ClientMetrics metrics,
            TopicAdmin topics,
            ReplicaReportCache reports) {
        TopicCreator maker = config.autoCreateTopics() ? new AutoTopicCreator(topics) : TopicCreator.NONE;
        FirstElectionAwaiter elections = new FirstElectionAwaiter(metadata, threads.requests(), System::nanoTime);
        handlers.with(
                        Api.METADATA,
                        MetadataRequestData.class,
                        new MetadataHandler(config.nodeId(), metadata, maker, reports, elections))
                .with(Api.PRODUCE, ProduceRequestData.class, new ProduceHandler(metadata, services.produce(), metrics))
                .with(
                        Api.DESCRIBE_PRODUCERS,
                        DescribeProducersRequestData.class,
                        new DescribeProducersHandler(services.produce()))
                .with(
                        Api.FETCH,
                        FetchRequestData.class,
                        new FetchHandler(
                                metadata,
                                services.fetch(),
                                new ReplicaSelector(config.nodeId(), config.rackAwareReads(), metadata, reports),
                                new FetchSessions(limits.fetchSessionsMax()),
                                fetched,
                                limits.fetchBytesMax(),
                                threads.timer(),
                                threads.requests()))
                .with(Api.DELETE_RECORDS, DeleteRecordsRequestData.class, new DeleteRecordsHandler(services.fetch()))
                .with(
                        Api.LIST_OFFSETS,
                        ListOffsetsRequestData.class,
                        new ListOffsetsHandler(services.fetch(), services.offsets()))
                .with(
                        Api.DESCRIBE_TOPIC_PARTITIONS,
                        DescribeTopicPartitionsRequestData.class,
                        new DescribeTopicPartitionsHandler(metadata, reports, elections))
                .with(
                        Api.OFFSET_FOR_LEADER_EPOCH,
                        OffsetForLeaderEpochRequestData.class,
                        new OffsetForLeaderEpochHandler(services.fetch()));
    }

    private static void addGroups(
            Handlers handlers,
            BrokerConfig config,
            BrokerMetadata metadata,
            CoordinatorLookup groups,
            ClassicGroups classic) {
        handlers.with(Api.FIND_COORDINATOR, FindCoordinatorRequestData.class, new FindCoordinatorHandler(metadata))
                .with(Api.OFFSET_COMMIT, OffsetCommitRequestData.class, new OffsetCommitHandler(groups, classic))
                .with(Api.OFFSET_FETCH, OffsetFetchRequestData.class, new OffsetFetchHandler(groups))
                .with(Api.JOIN_GROUP, JoinGroupRequestData.class, new JoinGroupHandler(classic, config.groups()))
                .with(Api.SYNC_GROUP, SyncGroupRequestData.class, new SyncGroupHandler(classic))
                .with(Api.HEARTBEAT, HeartbeatRequestData.class, new HeartbeatHandler(classic))
                .with(Api.LEAVE_GROUP, LeaveGroupRequestData.class, new LeaveGroupHandler(classic));
    }

    private static void addGroupAdmin(Handlers handlers, GroupReader groups, ConsumerGroupMembers members) {
        handlers.with(Api.LIST_GROUPS, ListGroupsRequestData.class, new ListGroupsHandler(groups))
                .with(Api.DESCRIBE_GROUPS, DescribeGroupsRequestData.class, new DescribeGroupsHandler(groups))
                .with(
                        Api.CONSUMER_GROUP_DESCRIBE,
                        ConsumerGroupDescribeRequestData.class,
                        new ConsumerGroupDescribeHandler(groups, members))
                .with(Api.DELETE_GROUPS, DeleteGroupsRequestData.class, new DeleteGroupsHandler(groups))
                .with(Api.OFFSET_DELETE, OffsetDeleteRequestData.class, new OffsetDeleteHandler(groups));
    }

    /** Adds the listener's metrics; none on a broker without the port. */
    void collect(Samples samples) {
        port.ifPresent(opened -> {
            samples.add(Metric.KAFKA_CONNECTIONS, opened.connections());
            samples.add(Metric.FETCH_IN_FLIGHT, fetched.bytesTaken());
            samples.add(Metric.FETCH_IN_FLIGHT_MAX, fetched.bytesMax());
        });
    }

    @Override
    public void close() {
        Listening listening = following;
        if (listening != null) {
            listening.close();
        }
        port.ifPresent(SocketServer::close);
        ClassicGroups opened = members;
        if (opened != null) {
            opened.close();
        }
    }
}
