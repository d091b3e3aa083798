package io.flotilla.broker.wiring;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.grpc.admin.AccessEndpoint;
import io.flotilla.broker.grpc.admin.BrokerDescriber;
import io.flotilla.broker.grpc.admin.ClusterEndpoint;
import io.flotilla.broker.grpc.admin.ControlRequests;
import io.flotilla.broker.grpc.admin.OperationEndpoint;
import io.flotilla.broker.grpc.admin.PartitionEndpoint;
import io.flotilla.broker.grpc.admin.PartitionRecovery;
import io.flotilla.broker.grpc.admin.SettingsEndpoint;
import io.flotilla.broker.grpc.admin.TopicChanges;
import io.flotilla.broker.grpc.admin.TopicDescriptions;
import io.flotilla.broker.grpc.admin.TopicEndpoint;
import io.flotilla.broker.grpc.wire.ErrorResponses;
import io.flotilla.broker.kafka.Handlers;
import io.flotilla.broker.kafka.access.AccessHandlers;
import io.flotilla.broker.kafka.admin.AdminHandlers;
import io.flotilla.broker.kafka.sasl.SaslHandlers;
import io.flotilla.broker.metadata.BrokerMetadata;
import io.flotilla.broker.replica.ReplicaLookup;
import io.flotilla.broker.settings.SettingsAdmin;
import io.flotilla.broker.topic.TopicAdmin;
import io.grpc.BindableService;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Executor;

/** Administration: the requests about topics, partitions, brokers, settings and access. */
final class AdminWiring {
    private final ListeningBroker broker;
    private final JoinedBroker joined;
    final TopicAdmin topics;

    AdminWiring(ListeningBroker broker, JoinedBroker joined) {
        this.broker = broker;
        this.joined = joined;
        topics = new TopicAdmin(
                broker.config.nodeId(),
                joined.metadata,
                broker.config.topicDefaults(),
                Clock.systemUTC(),
                broker.threads.requests());
    }

    List<BindableService> grpcServices(ReplicaLookup replicas) {
        BrokerConfig config = broker.config;
        BrokerMetadata metadata = joined.metadata;
        ErrorResponses errors = broker.errors;
        Executor executor = broker.threads.requests();
        int self = config.nodeId();
        TopicDescriptions descriptions = new TopicDescriptions(self, joined.partitions::find);
        TopicChanges changes = new TopicChanges(self, metadata, config.topicDefaults(), Clock.systemUTC(), executor);
        ControlRequests requests =
                new ControlRequests(metadata, config.control().controller(), Clock.systemUTC(), executor);
        BrokerDescriber describer = new BrokerDescriber(
                config,
                broker.observability.metrics().clients(),
                joined.partitions,
                () -> broker.observability.statistics(metadata, broker.security),
                broker.health(),
                broker.observability.reports(),
                Clock.systemUTC());
        PartitionRecovery recovery = new PartitionRecovery(requests, joined.replicaClient, joined.survey);
        return List.of(
                new TopicEndpoint(
                        metadata,
                        joined.contact,
                        replicas,
                        descriptions,
                        joined.survey,
                        changes,
                        joined.clock,
                        errors,
                        executor),
                new ClusterEndpoint(metadata, describer, requests, errors, executor),
                new PartitionEndpoint(requests, recovery, errors, executor),
                new SettingsEndpoint(self, metadata, new SettingsAdmin(config, metadata), errors, executor),
                new OperationEndpoint(requests, errors, executor),
                new AccessEndpoint(broker.security.admin(), errors, executor));
    }

    void addKafkaHandlers(Handlers handlers) {
        AdminHandlers.add(handlers, broker.config, joined.metadata, topics, joined.partitions, broker.peerClient);
        AccessHandlers.add(handlers, broker.security, joined.metadata);
        SaslHandlers.add(handlers, broker.security.mode());
    }
}
