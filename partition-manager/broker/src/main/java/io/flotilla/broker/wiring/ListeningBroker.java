package io.flotilla.broker.wiring;

import io.flotilla.broker.access.Security;
import io.flotilla.broker.concurrent.OpenStreams;
import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.config.InsecureListenerException;
import io.flotilla.broker.formation.IdentifyService;
import io.flotilla.broker.grpc.GrpcListener;
import io.flotilla.broker.grpc.wire.ErrorResponses;
import io.flotilla.broker.health.BrokerHealth;
import io.flotilla.broker.identity.DataDirectory;
import io.flotilla.broker.metrics.ClientMetrics;
import io.flotilla.broker.metrics.Metric;
import io.flotilla.broker.metrics.Samples;
import io.flotilla.broker.network.BrokerNetwork;
import io.flotilla.broker.network.ClientGate;
import io.flotilla.broker.network.OutboundTls;
import io.flotilla.broker.observability.Observability;
import io.flotilla.broker.peer.InternalEndpoint;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.broker.peer.recovery.RecoveryFence;
import io.flotilla.broker.produce.ByteBudget;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.protocol.v1.BrokerEndpoint;
import io.grpc.ServerInterceptors;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The first stage: a broker that has locked its data directory and opened its ports, and may not know its cluster. */
public final class ListeningBroker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ListeningBroker.class);

    final BrokerConfig config;
    final StallWiring stalls;
    final DataDirectory directory;
    final Security security;
    final Observability observability;
    final BrokerThreads threads;
    final PeerClient peerClient;
    final OpenStreams streams = new OpenStreams();
    final RecoveryFence fence = new RecoveryFence();
    final ErrorResponses errors;
    final InternalEndpoint internal;
    final ByteBudget appendBudget;
    final GrpcListener grpc;

    /** Empty if no Kafka listener is configured. */
    final Optional<KafkaListener> kafka;

    /** What the later stages open. It is closed after the listeners, and before the rest of this stage. */
    final Resources components = new Resources();

    /**
     * @param stage returns the stage that the broker has reached when a call arrives
     * @throws IOException if the data directory cannot be used or a port is taken; the message names the remedy
     */
    public ListeningBroker(BrokerConfig config, BrokerNetwork network, Supplier<Stage> stage) throws IOException {
        this.config = config;
        ClientGate gate = new ClientGate(() -> stage.get().refreshMetadata());
        Resources opened = new Resources();
        try {
            directory = opened.own(DataDirectory.open(config.dataDirectory(), config.nodeId()));
            NativeLibraries.prepare(directory.path());
            InsecureListenerException.check(
                            config, directory.identity().membership().isPresent())
                    .ifPresent(LOG::warn);
            InsecureListenerException.protocolWarnings(config).forEach(LOG::warn);
            if (config.security().tls().isPresent()) {
                directory.makePrivate();
            }
            requireFree(config.listeners().internal());
            security = opened.own(Security.open(
                    config.security(), config.nodeId(), () -> stage.get().currentMetadata()));
            observability = opened.own(Observability.open(config, security));
            threads = opened.own(
                    new BrokerThreads(config.nodeId(), config.limits().requestThreads()));
            OutboundTls tls = new OutboundTls(security);
            peerClient = opened.own(new PeerClient(
                    config,
                    directory,
                    threads.requests(),
                    network,
                    (channel, address) -> tls.prepare(channel.intercept(fence), address)));
            stalls = opened.own(new StallWiring(config, directory.path(), network, gate, stage));
            observability.health().addAlarms(stalls::alarms);
            ClientMetrics metrics = observability.metrics().clients();
            errors = new ErrorResponses(
                    id -> stage.get().registrationOf(id).map(ListeningBroker::endpointOf), metrics::refused);
            internal = new InternalEndpoint(directory::identity, failure -> errors.exception(failure, null));
            new IdentifyService(config, directory, peerClient.locator()).addTo(internal);
            appendBudget = new ByteBudget(config.limits().appendInFlightBytesMax());
            kafka = config.listeners().kafkaListeners().isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            opened.own(new KafkaListener(config, appendBudget, threads.requests(), security, gate)));
            grpc = new GrpcListener(
                    config,
                    network,
                    gate,
                    security,
                    () -> ServerInterceptors.intercept(internal, fence),
                    streams,
                    errors,
                    metrics,
                    threads.requests(),
                    threads.status(),
                    threads.timer());
        } catch (Throwable failure) { // a failed start must release the directory and the ports
            opened.close();
            throw failure;
        }
        observability.metrics().add(this::collect);
    }

    /** Fails early if the Raft port is taken. Raft itself binds it only after the cluster has formed. */
    private static void requireFree(HostPort address) throws IOException {
        InetSocketAddress wanted = address.host().equals("*")
                ? new InetSocketAddress(address.port())
                : new InetSocketAddress(address.host(), address.port());
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(wanted);
        } catch (IOException notBound) {
            throw new IOException(
                    "cannot listen on " + address + " (setting listeners, INTERNAL): " + notBound.getMessage()
                            + "; stop the process that uses the port, or choose another one",
                    notBound);
        }
    }

    private static BrokerEndpoint endpointOf(BrokerRegistration broker) {
        return BrokerEndpoint.newBuilder()
                .setBrokerId(broker.id())
                .setHost(broker.grpc().host())
                .setPort(broker.grpc().port())
                .build();
    }

    private void collect(Samples samples) {
        samples.add(Metric.APPEND_IN_FLIGHT, appendBudget.bytesTaken());
        samples.add(Metric.APPEND_IN_FLIGHT_MAX, appendBudget.bytesMax());
        samples.add(Metric.APPEND_THROTTLES, appendBudget.waits());
        samples.add(Metric.STREAMS, streams.count());
        samples.add(Metric.REQUEST_QUEUE, threads.requestsWaiting());
        kafka.ifPresent(listener -> listener.collect(samples));
        security.collect(samples);
    }

    public BrokerHealth health() {
        return observability.health();
    }

    /** Fails the readiness checks of HTTP and gRPC, so that no new clients are routed here. */
    public void markStopping() {
        health().enter(BrokerHealth.State.STOPPING);
        grpc.markNotServing();
    }

    /** Sends GoAway on all streams, waits briefly for the calls in progress, and closes every stage. */
    @Override
    public void close() {
        grpc.goAway();
        kafka.ifPresent(KafkaListener::close);
        grpc.close();
        release();
    }

    /** Aborts all calls and closes every stage. */
    public void kill() {
        kafka.ifPresent(KafkaListener::close);
        grpc.kill();
        release();
    }

    private void release() {
        observability.removeComponents();
        components.close();
        stalls.close();
        peerClient.close();
        security.close();
        threads.close();
        try {
            directory.close();
        } catch (IOException failure) {
            LOG.warn("could not unlock the data directory path={}", directory.path(), failure);
        }
        observability.close();
    }

    /** Returns the first failure to close a component. */
    public Optional<Exception> closeFailure() {
        return components.closeFailure();
    }
}
