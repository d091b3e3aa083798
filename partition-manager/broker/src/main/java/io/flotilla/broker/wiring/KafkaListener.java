package io.flotilla.broker.wiring;

import io.flotilla.broker.access.Security;
import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.config.listener.KafkaLimits;
import io.flotilla.broker.kafka.Handlers;
import io.flotilla.broker.kafka.net.SocketServer;
import io.flotilla.broker.metrics.Metric;
import io.flotilla.broker.metrics.Samples;
import io.flotilla.broker.network.ClientGate;
import io.flotilla.broker.produce.ByteBudget;
import io.flotilla.manager.ClusterMetadata;
import java.io.IOException;
import java.util.concurrent.Executor;

/**
 * The Kafka listeners of a broker that has at least one: connects the {@link SocketServer} to the request handlers.
 *
 * <p>Threading: every method may be called by any thread.
 */
final class KafkaListener implements AutoCloseable {
    private final Resources resources = new Resources();
    private final Resources handlerResources = resources.own(new Resources());
    private final BrokerConfig config;
    private final ByteBudget fetchBudget;
    private final SocketServer server;

    /**
     * Binds the ports. They refuse connections until {@link #open}.
     *
     * @param appendBudget limits the bytes of batches that were received and have no response yet
     */
    KafkaListener(BrokerConfig config, ByteBudget appendBudget, Executor requests, Security security, ClientGate gate)
            throws IOException {
        KafkaLimits limits = config.kafkaLimits();
        this.config = config;
        this.fetchBudget = new ByteBudget(limits.fetchInFlightBytesMax());
        this.server = resources.own(SocketServer.reserve(
                config.listeners().kafkaListeners(),
                limits,
                config.sasl(),
                appendBudget,
                fetchBudget,
                requests,
                security));
        gate.addListener(server);
    }

    /** Returns the limit on the bytes of records that clients have not read yet. */
    ByteBudget fetchBudget() {
        return fetchBudget;
    }

    /** Takes ownership of a resource of the handlers, which is closed after the connections. */
    <T extends AutoCloseable> T own(T resource) {
        return handlerResources.own(resource);
    }

    /**
     * Starts serving clients.
     *
     * @throws IOException if a port has been taken since it was bound
     */
    void open(ClusterMetadata metadata, Handlers handlers) throws IOException {
        ListenerOpener opener = new ListenerOpener(config, server, handlers);
        resources.own(metadata.listen(opener::onImage));
        opener.open(metadata.image());
    }

    void disconnectClients() {
        server.disconnectClients();
    }

    void collect(Samples samples) {
        samples.add(Metric.KAFKA_CONNECTIONS, server.connections());
        samples.add(Metric.FETCH_IN_FLIGHT, fetchBudget.bytesTaken());
        samples.add(Metric.FETCH_IN_FLIGHT_MAX, fetchBudget.bytesMax());
    }

    @Override
    public void close() {
        resources.close();
    }
}
