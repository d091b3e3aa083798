package io.flotilla.broker;

import io.flotilla.broker.access.Security;
import io.flotilla.broker.concurrent.OpenStreams;
import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.config.ConfigException;
import io.flotilla.broker.config.InsecureListenerException;
import io.flotilla.broker.formation.ClusterDiscovery;
import io.flotilla.broker.group.CoordinatorLookup;
import io.flotilla.broker.grpc.GrpcListener;
import io.flotilla.broker.grpc.wire.ErrorResponses;
import io.flotilla.broker.identity.DataDirectory;
import io.flotilla.broker.identity.Membership;
import io.flotilla.broker.metrics.Metric;
import io.flotilla.broker.network.BrokerNetwork;
import io.flotilla.broker.network.OutboundTls;
import io.flotilla.broker.peer.InternalEndpoint;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.broker.peer.VoterContacts;
import io.flotilla.broker.produce.ByteBudget;
import io.flotilla.broker.service.DataServices;
import io.flotilla.broker.transaction.TransactionRouter;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.protocol.v1.BrokerEndpoint;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.raft.Leadership;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running broker.
 *
 * <p>Threading: every method may be called by any thread.
 */
public final class Broker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Broker.class);

    private final BrokerConfig config;
    private final DataDirectory directory;
    private final BrokerNetwork network;
    private final BiConsumer<Broker, Throwable> fatal;
    private final Security security;
    private final BrokerThreads threads;
    private final VoterContacts contacts;
    private final PeerClient peerClient;
    private final Observability observability;
    private final InternalEndpoint internal;
    private final GrpcListener grpcListener;
    private final KafkaListener kafka;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CountDownLatch stop = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicBoolean closing = new AtomicBoolean();
    private final Thread starter;
    private volatile @Nullable ClusterMember member;

    private Broker(
            BrokerConfig config,
            DataDirectory directory,
            BrokerNetwork network,
            Security security,
            BiConsumer<Broker, Throwable> fatal)
            throws IOException {
        this.config = config;
        this.directory = directory;
        this.network = network;
        this.fatal = fatal;
        this.security = security;
        this.observability = Observability.open(config, security);
        this.threads = new BrokerThreads(config.nodeId(), config.limits().requestThreads());
        this.contacts = new VoterContacts(directory, config.seeds());
        this.peerClient = new PeerClient(contacts, threads.requests(), network, new OutboundTls(security)::prepare);
        OpenStreams streams = new OpenStreams();
        ErrorResponses errors =
                new ErrorResponses(this::endpointOf, observability.metrics().clients()::refused);
        this.internal = new InternalEndpoint(
                config,
                directory,
                threads.requests(),
                threads.timer(),
                streams,
                failure -> errors.exception(failure, null));
        ByteBudget appendBudget = new ByteBudget(config.limits().appendInFlightBytesMax());
        KafkaListener listening = null;
        try {
            listening = KafkaListener.reserve(config, appendBudget, threads, security);
            this.kafka = listening;
            this.grpcListener = GrpcListener.listen(
                    config,
                    network,
                    security,
                    internal,
                    streams,
                    errors,
                    observability.metrics().clients(),
                    appendBudget,
                    threads.requests(),
                    threads.timer());
        } catch (Throwable failure) { // a failed start must not leak resources
            if (listening != null) {
                listening.close();
            }
            observability.close();
            peerClient.close();
            threads.close();
            throw failure;
        }
        observability.metrics().add(samples -> {
            grpcListener.collect(samples);
            kafka.collect(samples);
            security.collect(samples);
            samples.add(Metric.REQUEST_QUEUE, threads.requestsWaiting());
        });
        this.starter = new Thread(this::findCluster, "broker-" + config.nodeId() + "-start");
    }

    /**
     * Locks the data directory and opens the gRPC port. The broker then discovers or forms its cluster in the background, however
     * long the other seeds take; see {@link #ready()}. Its Kafka ports refuse connections until then.
     *
     * @throws ConfigException if the data directory is in use or belongs to another node, or see
     *     {@link InsecureListenerException}
     * @throws IOException if the data directory cannot be used or a port is taken; the message names the remedy
     */
    public static Broker start(BrokerConfig config) throws IOException {
        return start(config, Broker::closeAfter);
    }

    /** Starts a broker whose connections go through {@code network}. */
    public static Broker start(BrokerConfig config, BrokerNetwork network) throws IOException {
        return start(config, network, Broker::closeAfter);
    }

    /**
     * Starts a broker with a custom reaction to fatal errors.
     *
     * @param fatal called with the reason when the broker can no longer trust its disk or its metadata; the default closes the
     *     broker
     */
    static Broker start(BrokerConfig config, BiConsumer<Broker, Throwable> fatal) throws IOException {
        return start(config, BrokerNetwork.PLAIN, fatal);
    }

    private static Broker start(BrokerConfig config, BrokerNetwork network, BiConsumer<Broker, Throwable> fatal)
            throws IOException {
        DataDirectory directory = DataDirectory.open(config.dataDirectory(), config.nodeId());
        Security security = null;
        Broker broker;
        try {
            InsecureListenerException.check(
                            config, directory.identity().membership().isPresent())
                    .ifPresent(LOG::warn);
            InsecureListenerException.protocolWarnings(config).forEach(LOG::warn);
            if (config.security().tls().isPresent()) {
                directory.makePrivate();
            }
            requireFree(config.listeners().internal());
            security = Security.open(config.security(), config.nodeId());
            broker = new Broker(config, directory, network, security, fatal);
        } catch (Throwable failure) { // the directory must be unlocked again
            if (security != null) {
                security.close();
            }
            directory.close();
            throw failure;
        }
        broker.starter.start();
        return broker;
    }

    private static void closeAfter(Broker broker, Throwable reason) {
        LOG.error("broker stops by itself node={}", broker.nodeId(), reason);
        new Thread(() -> broker.close(Duration.ZERO), "broker-" + broker.nodeId() + "-fatal").start();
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

    private Optional<BrokerEndpoint> endpointOf(int brokerId) {
        ClusterMember known = member;
        return known == null
                ? Optional.empty()
                : known.metadata().image().broker(brokerId).map(broker -> BrokerEndpoint.newBuilder()
                        .setBrokerId(brokerId)
                        .setHost(broker.grpc().host())
                        .setPort(broker.grpc().port())
                        .build());
    }

    /** Runs on the start thread. Failures are reported through {@link #ready()}. */
    private void findCluster() {
        try {
            ClusterDiscovery search = new ClusterDiscovery(config, directory, peerClient);
            Membership membership = search.run(stop);
            ClusterMember joined = ClusterMember.open(
                    config,
                    directory,
                    membership,
                    contacts,
                    peerClient,
                    threads,
                    internal,
                    network,
                    observability.metrics().raft(),
                    stop,
                    this::fatal);
            member = joined;
            observability.joined(joined);
            joined.register(search::requireOwnCluster);
            security.follow(joined.metadata());
            TransactionRouter transactions = joined.transactions().orElseThrow();
            DataServices services = DataServices.of(
                    joined.metadata(),
                    joined.partitions(),
                    joined.disk()::refusal,
                    transactions,
                    observability.metrics().clients(),
                    config.limits().readWaitingMax(),
                    threads.requests(),
                    threads.timer());
            CoordinatorLookup groups = new CoordinatorLookup(joined.metadata(), joined.groups(), joined.groupLag());
            grpcListener.open(
                    config,
                    joined.metadata(),
                    services,
                    joined.partitions(),
                    groups,
                    transactions.local(),
                    peerClient,
                    () -> observability.statistics(joined, security));
            kafka.open(
                    config,
                    joined.metadata(),
                    joined.partitions(),
                    peerClient,
                    services,
                    groups,
                    transactions,
                    observability.metrics().clients());
            LOG.info(
                    "broker ready node={} cluster={} grpc={} raft={} replicasMax={}",
                    config.nodeId(),
                    joined.clusterId(),
                    config.advertised().grpc(),
                    config.advertised().internal(),
                    joined.metadata()
                            .image()
                            .broker(config.nodeId())
                            .map(BrokerRegistration::replicasMax)
                            .orElse(0));
            observability.health().serving();
            ready.complete(null);
        } catch (InterruptedException stopped) {
            ready.completeExceptionally(new IOException("the broker was stopped before it was ready", stopped));
        } catch (IOException | RuntimeException | Error failure) { // every failure must reach those who wait
            observability.health().failed(failure);
            ready.completeExceptionally(failure);
        }
    }

    private void fatal(Throwable reason) {
        observability.health().failed(reason);
        fatal.accept(this, reason);
    }

    /** Completes once the broker serves clients. If it fails, the broker can only be closed. */
    public CompletableFuture<Void> ready() {
        return ready.copy();
    }

    /**
     * Waits for {@link #ready()}.
     *
     * @throws IOException if the broker could not start, or not within {@code timeout}
     */
    public void awaitReady(Duration timeout) throws IOException {
        try {
            ready.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            throw new IOException("broker " + config.nodeId() + " is not ready within " + timeout, late);
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof IOException io ? io : unexpected(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while broker " + config.nodeId() + " was starting", interrupted);
        }
    }

    private static IOException unexpected(ExecutionException failure) {
        return new IOException(StartFailure.of(failure).problems().get(0).toString(), failure.getCause());
    }

    public int nodeId() {
        return config.nodeId();
    }

    /** Returns the advertised address of the gRPC listener. */
    public HostPort grpc() {
        return config.advertised().grpc();
    }

    /** Returns the advertised address of the first Kafka listener, if one is configured. */
    public Optional<HostPort> kafka() {
        return config.advertised().kafka();
    }

    /** Returns the address of the HTTP listener for metrics and health checks, if one is configured. */
    public Optional<HostPort> http() {
        return config.listeners().http();
    }

    public BrokerConfig config() {
        return config;
    }

    /**
     * Returns the term in which this broker believes that it is the ready leader of a partition. Empty if it is not, or if it
     * does not know the partition.
     */
    public OptionalLong leadershipTerm(String topic, int partition) {
        ClusterMember joined = member;
        if (joined == null) {
            return OptionalLong.empty();
        }
        Leadership leadership = joined.metadata()
                .image()
                .topic(topic)
                .flatMap(known -> joined.partitions().find(known.partitionId(partition)))
                .map(Partition::leadership)
                .orElse(Leadership.UNKNOWN);
        return leadership.isLeader() && leadership.ready() ? OptionalLong.of(leadership.term()) : OptionalLong.empty();
    }

    /** Blocks until the broker has been closed. */
    public void awaitClosed() throws InterruptedException {
        closed.await();
    }

    /** Returns why the closed broker could not close its storage, if so. The next start then recovers as after a crash. */
    public Optional<Exception> closeFailure() {
        return Optional.ofNullable(member).flatMap(ClusterMember::closeFailure);
    }

    /** Shuts down gracefully: transfers leaderships, sends GoAway on all streams and closes everything. May be called twice. */
    @Override
    public void close() {
        close(config.shutdownTimeout());
    }

    /**
     * Shuts down gracefully with a custom timeout.
     *
     * @param transferTimeout limit for transferring leaderships; zero skips the transfers, which is right when the whole cluster
     *     stops
     */
    public void close(Duration transferTimeout) {
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        LOG.info("broker stopping node={}", config.nodeId());
        observability.health().stopping();
        grpcListener.markNotServing();
        stop.countDown();
        joinStarter();
        ClusterMember running = member;
        if (running != null && !transferTimeout.isZero() && ready.isDone() && !ready.isCompletedExceptionally()) {
            running.prepareShutdown();
            running.transferLeaderships(transferTimeout);
        }
        grpcListener.goAway();
        kafka.close();
        grpcListener.close();
        release(running);
        LOG.info("broker stopped node={}", config.nodeId());
    }

    /**
     * Simulates a killed process, as far as that is possible inside a running JVM: no leadership is transferred, nobody is
     * notified and no final checkpoint is written. Cut the connections first if peers and clients must receive nothing more. May
     * be called twice, and in place of {@link #close()}.
     */
    public void kill() {
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        LOG.info("broker killed node={}", config.nodeId());
        stop.countDown();
        joinStarter();
        ClusterMember running = member;
        if (running != null) {
            running.abandon();
        }
        kafka.close();
        grpcListener.kill();
        release(running);
    }

    private void release(@Nullable ClusterMember running) {
        observability.stopping();
        if (running != null) {
            running.close();
        }
        peerClient.close();
        security.close();
        threads.close();
        closeDirectory();
        observability.close();
        closed.countDown();
    }

    private void joinStarter() {
        try {
            starter.interrupt();
            starter.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void closeDirectory() {
        try {
            directory.close();
        } catch (IOException failure) {
            LOG.warn("could not unlock the data directory path={}", directory.path(), failure);
        }
    }
}
