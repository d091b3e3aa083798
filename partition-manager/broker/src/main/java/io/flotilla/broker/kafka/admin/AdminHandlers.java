package io.flotilla.broker.kafka.admin;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.kafka.Handlers;
import io.flotilla.broker.metadata.BrokerMetadata;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.broker.peer.metadata.MetadataClient;
import io.flotilla.broker.peer.replica.ReplicaClient;
import io.flotilla.broker.peer.replica.ReplicaSurvey;
import io.flotilla.broker.settings.SettingsAdmin;
import io.flotilla.broker.topic.TopicAdmin;
import io.flotilla.manager.ClusterMetadata;
import io.flotilla.raftlog.partition.replica.PartitionHost;
import io.flotilla.thirdparty.kafka.common.message.AlterConfigsRequestData;
import io.flotilla.thirdparty.kafka.common.message.AlterPartitionReassignmentsRequestData;
import io.flotilla.thirdparty.kafka.common.message.CreatePartitionsRequestData;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DeleteTopicsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeClusterRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeConfigsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeLogDirsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeQuorumRequestData;
import io.flotilla.thirdparty.kafka.common.message.ElectLeadersRequestData;
import io.flotilla.thirdparty.kafka.common.message.IncrementalAlterConfigsRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListConfigResourcesRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListPartitionReassignmentsRequestData;
import java.time.Clock;

/** Registers the handlers for topic and cluster administration. */
public final class AdminHandlers {
    private AdminHandlers() {}

    public static void add(
            Handlers handlers,
            BrokerConfig config,
            BrokerMetadata metadata,
            TopicAdmin topics,
            PartitionHost partitions,
            PeerClient peerClient) {
        ImagePropagation propagation = new ImagePropagation(config.nodeId(), metadata, new MetadataClient(peerClient));
        ReplicaClient replicas = new ReplicaClient(peerClient);
        LeaderAwaiter leaders = new LeaderAwaiter(
                metadata,
                new ReplicaSurvey(config.nodeId(), partitions, replicas)::query,
                replicas::transferLeadership,
                propagation::await);
        handlers.with(
                        CreateTopicsRequestData.class,
                        new CreateTopicsHandler(
                                metadata,
                                topics,
                                leaders,
                                config.topicDefaults().replicationFactor()))
                .with(DeleteTopicsRequestData.class, new DeleteTopicsHandler(metadata, topics, propagation))
                .with(CreatePartitionsRequestData.class, new CreatePartitionsHandler(metadata, topics, leaders));
        KafkaVersion.advertise(handlers, metadata);
        addConfigs(handlers, config, metadata, topics, propagation);
        addCluster(handlers, config, metadata, partitions, peerClient, propagation);
    }

    private static void addConfigs(
            Handlers handlers,
            BrokerConfig config,
            ClusterMetadata metadata,
            TopicAdmin topics,
            ImagePropagation propagation) {
        SettingsAdmin settings = new SettingsAdmin(config, metadata);
        DescribeConfigsHandler descriptions = new DescribeConfigsHandler(config, metadata, settings);
        AlterConfigsHandler changes = new AlterConfigsHandler(config.nodeId(), metadata, topics, settings, propagation);
        handlers.with(DescribeConfigsRequestData.class, descriptions)
                .with(ListConfigResourcesRequestData.class, descriptions::list)
                .with(IncrementalAlterConfigsRequestData.class, changes)
                .with(AlterConfigsRequestData.class, changes::replace);
    }

    private static void addCluster(
            Handlers handlers,
            BrokerConfig config,
            BrokerMetadata metadata,
            PartitionHost partitions,
            PeerClient peerClient,
            ImagePropagation propagation) {
        handlers.with(DescribeClusterRequestData.class, new DescribeClusterHandler(config.nodeId(), metadata))
                .with(
                        ElectLeadersRequestData.class,
                        new ElectLeadersHandler(metadata, new ReplicaClient(peerClient), propagation))
                .with(
                        AlterPartitionReassignmentsRequestData.class,
                        new AlterPartitionReassignmentsHandler(metadata, propagation))
                .with(ListPartitionReassignmentsRequestData.class, new ListPartitionReassignmentsHandler(metadata))
                .with(
                        DescribeLogDirsRequestData.class,
                        new DescribeLogDirsHandler(config.dataDirectory(), metadata, partitions::statistics))
                .with(
                        DescribeQuorumRequestData.class,
                        new DescribeQuorumHandler(
                                metadata, new MetadataClient(peerClient), propagation, Clock.systemUTC()));
    }
}
