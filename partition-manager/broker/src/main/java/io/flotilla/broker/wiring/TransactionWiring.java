package io.flotilla.broker.wiring;

import io.flotilla.archive.BrokerArchive;
import io.flotilla.broker.grpc.group.TransactionEndpoint;
import io.flotilla.broker.kafka.Handlers;
import io.flotilla.broker.kafka.group.offsets.OffsetCommitHandler;
import io.flotilla.broker.kafka.transaction.TransactionHandlers;
import io.flotilla.broker.observability.TransactionMetricsCollector;
import io.flotilla.broker.peer.transaction.RemoteTransactions;
import io.flotilla.broker.peer.transaction.TransactionService;
import io.flotilla.broker.produce.ProducerIds;
import io.flotilla.broker.service.DataServices;
import io.flotilla.broker.transaction.HangingTransactions;
import io.flotilla.broker.transaction.MarkerWriter;
import io.flotilla.broker.transaction.TransactionCoordinator;
import io.flotilla.broker.transaction.TransactionPeers;
import io.flotilla.broker.transaction.TransactionRouter;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.background.BackgroundTask;
import io.grpc.BindableService;
import java.time.Clock;

/** Transactions: the coordinator, its calls between brokers, its metrics and its requests. */
final class TransactionWiring {
    private final ListeningBroker broker;
    private final JoinedBroker joined;
    final TransactionRouter router;

    TransactionWiring(ListeningBroker broker, JoinedBroker joined, BrokerArchive archive) {
        this.broker = broker;
        this.joined = joined;
        int self = broker.config.nodeId();
        TransactionPeers peers = new RemoteTransactions(broker.peerClient, joined.metadata::image);
        MarkerWriter writer = new MarkerWriter(
                joined.partitions::find,
                archive::beforeMarker,
                id -> joined.metadata
                        .image()
                        .topic(id.topicId())
                        .flatMap(Topic::mirrorSource)
                        .isPresent(),
                Clock.systemUTC());
        TransactionCoordinator coordinator = new TransactionCoordinator(
                joined.role.groups(),
                broker.config.transactions(),
                joined.clock,
                new ProducerIds(joined.metadata)::next,
                (brokerId, markers) -> brokerId == self ? writer.write(markers) : peers.writeMarkers(brokerId, markers),
                broker.threads.requests());
        joined.repeat(new BackgroundTask("coordinating transactions", coordinator::tick), TransactionCoordinator.TICK);
        new TransactionService(coordinator, writer).addTo(joined.peerServer);
        router = new TransactionRouter(
                self, () -> joined.metadata.quorum().leader(), coordinator, peers, broker.threads.requests());
        broker.observability.addCollector(new TransactionMetricsCollector(coordinator, joined.partitions)::collect);
    }

    BindableService grpcService() {
        HangingTransactions hanging = new HangingTransactions(router.local(), joined.replicaClient::readHighWatermarks);
        return new TransactionEndpoint(router.local(), hanging, broker.errors, broker.threads.requests());
    }

    void addKafkaHandlers(Handlers handlers, DataServices services, OffsetCommitHandler commits) {
        TransactionHandlers.add(handlers, broker.config.transactions(), joined.metadata, services, router, commits);
    }
}
