package io.flotilla.broker.grpc;

import io.flotilla.broker.access.Security;
import io.flotilla.broker.concurrent.OpenStreams;
import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.config.BrokerConfig.Limits;
import io.flotilla.broker.group.CoordinatorLookup;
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
import io.flotilla.broker.grpc.auth.AuthenticationInterceptor;
import io.flotilla.broker.grpc.auth.GrpcClient;
import io.flotilla.broker.grpc.auth.OptionalTlsNegotiator;
import io.flotilla.broker.grpc.auth.PermissionTable;
import io.flotilla.broker.grpc.auth.RequiredPermissions;
import io.flotilla.broker.grpc.data.BatchAppender;
import io.flotilla.broker.grpc.data.ConsumerEndpoint;
import io.flotilla.broker.grpc.data.Payloads;
import io.flotilla.broker.grpc.data.ProducerEndpoint;
import io.flotilla.broker.grpc.group.GroupEndpoint;
import io.flotilla.broker.grpc.group.TransactionEndpoint;
import io.flotilla.broker.grpc.wire.ErrorResponses;
import io.flotilla.broker.metadata.BrokerMetadata;
import io.flotilla.broker.metrics.ClientMetrics;
import io.flotilla.broker.metrics.Metric;
import io.flotilla.broker.metrics.Samples;
import io.flotilla.broker.network.BrokerNetwork;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.broker.peer.ReplicaSurvey;
import io.flotilla.broker.produce.ByteBudget;
import io.flotilla.broker.service.DataServices;
import io.flotilla.broker.settings.SettingsAdmin;
import io.flotilla.broker.transaction.HangingTransactions;
import io.flotilla.broker.transaction.TransactionCoordinator;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.protocol.v1.BrokerStatistics;
import io.flotilla.raftlog.partition.replica.PartitionHost;
import io.grpc.BindableService;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptors;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The gRPC listener. It serves inter-broker calls, health and reflection from the start, and the client services after
 * {@link #open}.
 *
 * <p>Threading: every method may be called by any thread.
 */
public final class GrpcListener implements AutoCloseable {
    /**
     * Largest request in bytes. Well above the largest batch, so that a somewhat oversized batch gets our error, which states its
     * size, and not the transport's.
     */
    private static final int REQUEST_BYTES_MAX = 17 << 20;

    /** Largest request header in bytes. */
    private static final int HEADER_BYTES_MAX = 8 << 10;

    private static final Duration KEEPALIVE_INTERVAL = Duration.ofSeconds(20);
    private static final Duration KEEPALIVE_TIMEOUT = Duration.ofSeconds(10);
    /** Clients that ping more often get a GOAWAY. */
    private static final Duration CLIENT_KEEPALIVE_MIN = Duration.ofSeconds(5);

    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

    /**
     * Streams that a client may reset in one window before its connection is closed. This defends against rapid-reset attacks,
     * which reset a hundred times as many. A stream that the broker ends first counts too, so the limit must allow for a producer
     * whose hundreds of partitions are looking for their leaders.
     */
    private static final int RESETS_PER_WINDOW_MAX = 10_000;

    private static final int RESET_WINDOW_SECONDS = 10;

    /** How often streams check whether the partitions of idle clients are still led here. */
    private static final Duration STREAM_CHECK_INTERVAL = Duration.ofSeconds(1);

    /** How long closing waits for calls in progress. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

    private final Server server;
    private final Security security;
    private final DeferredServiceRegistry registry;
    private final HealthStatusManager health;
    private final OpenStreams streams;
    private final ErrorResponses errors;
    private final ClientMetrics metrics;
    private final ByteBudget appendBudget;
    private final ExecutorService executor;
    private final ScheduledExecutorService timer;

    private GrpcListener(
            Server server,
            Security security,
            DeferredServiceRegistry registry,
            HealthStatusManager health,
            OpenStreams streams,
            ErrorResponses errors,
            ClientMetrics metrics,
            ByteBudget appendBudget,
            ExecutorService executor,
            ScheduledExecutorService timer) {
        this.server = server;
        this.security = security;
        this.registry = registry;
        this.health = health;
        this.streams = streams;
        this.errors = errors;
        this.metrics = metrics;
        this.appendBudget = appendBudget;
        this.executor = executor;
        this.timer = timer;
    }

    /**
     * Opens the port. The caller owns the listener and the executors.
     *
     * @param network carries the connections
     * @param internal the inter-broker service
     * @param streams tracks the long-lived streams of this port
     * @param budget limits the bytes of batches that were received and have no response yet
     * @throws IOException naming address, setting and remedy if the port cannot be opened
     */
    public static GrpcListener listen(
            BrokerConfig config,
            BrokerNetwork network,
            Security security,
            BindableService internal,
            OpenStreams streams,
            ErrorResponses errors,
            ClientMetrics metrics,
            ByteBudget budget,
            ExecutorService executor,
            ScheduledExecutorService timer)
            throws IOException {
        HostPort address = config.listeners().grpc();
        DeferredServiceRegistry registry = new DeferredServiceRegistry(errors);
        HealthStatusManager health = new HealthStatusManager();
        health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, ServingStatus.NOT_SERVING);
        Server server = network.serverAt(socketAddress(address), credentials(security))
                .executor(executor)
                .maxInboundMessageSize(REQUEST_BYTES_MAX)
                .maxInboundMetadataSize(HEADER_BYTES_MAX)
                .maxConcurrentCallsPerConnection(config.limits().callsPerConnectionMax())
                .maxRstFramesPerWindow(RESETS_PER_WINDOW_MAX, RESET_WINDOW_SECONDS)
                .keepAliveTime(KEEPALIVE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(KEEPALIVE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .permitKeepAliveTime(CLIENT_KEEPALIVE_MIN.toMillis(), TimeUnit.MILLISECONDS)
                .permitKeepAliveWithoutCalls(true)
                .handshakeTimeout(HANDSHAKE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .addTransportFilter(GrpcClient.transportFilter(security.clients()))
                .addStreamTracerFactory(GrpcClient.trafficCounter())
                .intercept(new CallTimingInterceptor(metrics))
                .intercept(new AuthenticationInterceptor(
                        security, errors, executor, timer)) // the last one sees a call first
                .addService(
                        security.tls().isPresent()
                                ? RequiredPermissions.betweenBrokers().enforce(internal.bindService(), errors)
                                : internal.bindService())
                .addService(health.getHealthService())
                .addService(ProtoReflectionServiceV1.newInstance())
                .fallbackHandlerRegistry(registry)
                .build();
        try {
            server.start();
        } catch (IOException notBound) {
            Throwable reason = notBound.getCause() == null ? notBound : notBound.getCause();
            throw new IOException(
                    "cannot listen on " + address + " (setting listeners, GRPC): " + reason.getMessage()
                            + "; stop the process that uses the port, or choose another one",
                    notBound);
        }
        return new GrpcListener(server, security, registry, health, streams, errors, metrics, budget, executor, timer);
    }

    private static ServerCredentials credentials(Security security) {
        return security.tls()
                .map(tls -> InternalNettyServerCredentials.create(
                        new OptionalTlsNegotiator(tls, security.audit(), security.mode())))
                .orElseGet(InsecureServerCredentials::create);
    }

    private static InetSocketAddress socketAddress(HostPort address) {
        return address.host().equals("*")
                ? new InetSocketAddress(address.port())
                : new InetSocketAddress(address.host(), address.port());
    }

    /**
     * Starts serving clients.
     *
     * @param peerClient to the other brokers
     */
    public void open(
            BrokerConfig config,
            BrokerMetadata metadata,
            DataServices services,
            PartitionHost partitions,
            CoordinatorLookup groups,
            TransactionCoordinator transactions,
            PeerClient peerClient,
            Supplier<BrokerStatistics> statistics) {
        Limits limits = config.limits();
        PermissionTable permissionTable = RequiredPermissions.forClients(metadata::image);
        WallClockTimestamps timestamps = new WallClockTimestamps(partitions.clock());
        Consumer<BindableService> serve = service ->
                registry.add(permissionTable.enforce(ServerInterceptors.intercept(service, timestamps), errors));
        TopicDescriptions topicDescriptions = new TopicDescriptions(config.nodeId(), partitions::find);
        ReplicaSurvey survey = new ReplicaSurvey(config.nodeId(), partitions, peerClient);
        BatchAppender intake =
                new BatchAppender(services.produce(), appendBudget, new Payloads(Clock.systemUTC()), metrics);
        serve.accept(new ProducerEndpoint(
                intake,
                services.producerIds(),
                appendBudget,
                errors,
                streams,
                executor,
                limits.appendStreamInFlightBytesMax(),
                limits.appendStreamPartitionsMax()));
        serve.accept(new ConsumerEndpoint(
                services.fetch(),
                services.offsets(),
                errors,
                streams,
                executor,
                timer,
                limits.readStreamPartitionsMax()));
        TopicChanges changes =
                new TopicChanges(config.nodeId(), metadata, config.topicDefaults(), Clock.systemUTC(), executor);
        serve.accept(new TopicEndpoint(
                metadata,
                services.replicas(),
                topicDescriptions,
                survey,
                changes,
                partitions.clock(),
                errors,
                executor));
        ControlRequests requests =
                new ControlRequests(metadata, config.control().controller(), Clock.systemUTC(), executor);
        serve.accept(new ClusterEndpoint(
                metadata, new BrokerDescriber(config.nodeId(), partitions, statistics), requests, errors, executor));
        serve.accept(
                new PartitionEndpoint(requests, new PartitionRecovery(requests, peerClient, survey), errors, executor));
        serve.accept(
                new SettingsEndpoint(config.nodeId(), metadata, new SettingsAdmin(config, metadata), errors, executor));
        serve.accept(new OperationEndpoint(requests, errors, executor));
        serve.accept(new GroupEndpoint(groups, Clock.systemUTC(), errors, streams, executor));
        serve.accept(new TransactionEndpoint(
                transactions, new HangingTransactions(transactions, peerClient::readHighWatermarks), errors, executor));
        serve.accept(new AccessEndpoint(security.admin(), errors, executor));
        registry.complete();
        // Runs until the timer stops. A failed check is a bug that no caller could handle.
        var unused = timer.scheduleWithFixedDelay(
                streams::checkAll,
                STREAM_CHECK_INTERVAL.toMillis(),
                STREAM_CHECK_INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
        health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, ServingStatus.SERVING);
    }

    /** Adds the listener's metrics. */
    public void collect(Samples samples) {
        samples.add(Metric.APPEND_IN_FLIGHT, appendBudget.bytesTaken());
        samples.add(Metric.APPEND_IN_FLIGHT_MAX, appendBudget.bytesMax());
        samples.add(Metric.APPEND_THROTTLES, appendBudget.waits());
        samples.add(Metric.STREAMS, streams.count());
    }

    /** Makes the health service report NOT_SERVING, so that no new clients are routed here. */
    public void markNotServing() {
        health.enterTerminalState();
    }

    /** Ends every stream, those of clients with GoAway. Unary calls are still served. */
    public void goAway() {
        streams.goAway();
    }

    /** Closes the port and aborts every call. */
    public void kill() {
        server.shutdownNow();
        try {
            server.awaitTermination(DRAIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Closes the port, after a short wait for calls in progress. May be called twice. */
    @Override
    public void close() {
        server.shutdown();
        try {
            if (!server.awaitTermination(DRAIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                server.shutdownNow();
                server.awaitTermination(DRAIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException interrupted) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
