package io.flotilla.broker;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.config.ConfigException;
import io.flotilla.broker.config.InsecureListenerException;
import io.flotilla.broker.health.BrokerHealth;
import io.flotilla.broker.network.BrokerNetwork;
import io.flotilla.broker.watchdog.Watchdog;
import io.flotilla.broker.wiring.JoinedBroker;
import io.flotilla.broker.wiring.ListeningBroker;
import io.flotilla.broker.wiring.RegisteredBroker;
import io.flotilla.broker.wiring.Stage;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.raftlog.raft.Leadership;
import java.io.IOException;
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
    private final BiConsumer<Broker, Throwable> fatal;
    private final ListeningBroker listening;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CountDownLatch stop = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicBoolean closing = new AtomicBoolean();
    private final Thread starter;
    private volatile Stage stage = Stage.DISCOVERING;

    private Broker(BrokerConfig config, BrokerNetwork network, BiConsumer<Broker, Throwable> fatal) throws IOException {
        this.config = config;
        this.fatal = fatal;
        this.listening = new ListeningBroker(config, network, () -> stage);
        this.starter = new Thread(this::startStages, "broker-" + config.nodeId() + "-start");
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
        Broker broker = new Broker(config, network, fatal);
        broker.starter.start();
        return broker;
    }

    private static void closeAfter(Broker broker, Throwable reason) {
        LOG.error("broker stops by itself node={}", broker.nodeId(), reason);
        new Thread(() -> broker.close(Duration.ZERO), "broker-" + broker.nodeId() + "-fatal").start();
    }

    /** Runs on the start thread. Failures are reported through {@link #ready()}. */
    private void startStages() {
        try {
            JoinedBroker joined = new JoinedBroker(listening, stop, this::fatal);
            stage = joined;
            listening.health().enter(BrokerHealth.State.REGISTERING);
            RegisteredBroker registered = new RegisteredBroker(joined, stop);
            stage = registered;
            registered.serveClients();
            listening.health().enter(BrokerHealth.State.SERVING);
            ready.complete(null);
        } catch (InterruptedException stopped) {
            ready.completeExceptionally(new IOException("the broker was stopped before it was ready", stopped));
        } catch (IOException | RuntimeException | Error failure) { // every failure must reach those who wait
            listening.health().failed(failure);
            ready.completeExceptionally(failure);
        }
    }

    private void fatal(Throwable reason) {
        listening.health().failed(reason);
        fatal.accept(this, reason);
    }

    /** Starts the watchdog of a broker that is ready. It examines the whole JVM and may halt it, so embedded brokers have none. */
    void startWatchdog() {
        Watchdog.start(config, listening.health(), stage.currentMetadata().orElseThrow()::image);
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
        Leadership leadership = stage.leadershipOf(topic, partition);
        return leadership.isLeader() && leadership.ready() ? OptionalLong.of(leadership.term()) : OptionalLong.empty();
    }

    /** Blocks until the broker has been closed. */
    public void awaitClosed() throws InterruptedException {
        closed.await();
    }

    /** Returns why the closed broker could not close its storage, if so. The next start then recovers as after a crash. */
    public Optional<Exception> closeFailure() {
        return listening.closeFailure();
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
        listening.markStopping();
        stop.countDown();
        joinStarter();
        if (!transferTimeout.isZero() && ready.isDone() && !ready.isCompletedExceptionally()) {
            stage.prepareShutdown(transferTimeout);
        }
        listening.close();
        closed.countDown();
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
        stage.abandon();
        listening.kill();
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
}
