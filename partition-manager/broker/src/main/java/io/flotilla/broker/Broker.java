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
    private final BrokerNetwork network;
    private final boolean ownsProcess;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicBoolean closing = new AtomicBoolean();
    private volatile Run run;
    private volatile Stage stage = Stage.DISCOVERING;

    /** One pass through the stages. A cluster recovery ends it and begins another. */
    private record Run(ListeningBroker listening, CountDownLatch stop, Thread starter) {}

    private Broker(BrokerConfig config, BrokerNetwork network, boolean ownsProcess, BiConsumer<Broker, Throwable> fatal)
            throws IOException {
        this.config = config;
        this.fatal = fatal;
        this.network = network;
        this.ownsProcess = ownsProcess;
        this.run = listen();
    }

    private Run listen() throws IOException {
        return new Run(
                new ListeningBroker(config, network, () -> stage),
                new CountDownLatch(1),
                new Thread(this::startStages, "broker-" + config.nodeId() + "-start"));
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
        return start(config, BrokerNetwork.PLAIN);
    }

    /** Starts a broker whose connections go through {@code network}. */
    public static Broker start(BrokerConfig config, BrokerNetwork network) throws IOException {
        return start(config, network, false, Broker::closeAfter);
    }

    /**
     * Starts the only broker of this process. It has a watchdog, which examines the whole JVM and may halt it.
     *
     * @param fatal called with the reason when the broker can no longer trust its disk or its metadata; the default closes the
     *     broker
     */
    static Broker start(BrokerConfig config, BiConsumer<Broker, Throwable> fatal) throws IOException {
        return start(config, BrokerNetwork.PLAIN, true, fatal);
    }

    private static Broker start(
            BrokerConfig config, BrokerNetwork network, boolean ownsProcess, BiConsumer<Broker, Throwable> fatal)
            throws IOException {
        Broker broker = new Broker(config, network, ownsProcess, fatal);
        broker.run.starter.start();
        return broker;
    }

    private static void closeAfter(Broker broker, Throwable reason) {
        LOG.error("broker stops by itself node={}", broker.nodeId(), reason);
        new Thread(() -> broker.close(Duration.ZERO), "broker-" + broker.nodeId() + "-fatal").start();
    }

    /** Runs on the start thread. Failures are reported through {@link #ready()}. */
    private void startStages() {
        Run current = run;
        ListeningBroker listening = current.listening;
        CountDownLatch stop = current.stop;
        Runnable restart = () -> new Thread(() -> restart(current), "broker-" + nodeId() + "-restart").start();
        try {
            JoinedBroker joined = new JoinedBroker(listening, stop, this::fatal, restart);
            stage = joined;
            listening.health().enter(BrokerHealth.State.REGISTERING);
            RegisteredBroker registered = new RegisteredBroker(joined, stop);
            stage = registered;
            registered.serveClients();
            listening.health().enter(BrokerHealth.State.SERVING);
            if (ownsProcess) {
                Watchdog.start(
                        config, listening.health(), registered.currentMetadata().orElseThrow()::image);
            }
            ready.complete(null);
        } catch (InterruptedException stopped) {
            startFailed(new IOException("the broker was stopped before it was ready", stopped));
        } catch (IOException | RuntimeException | Error failure) { // every failure must reach those who wait
            startFailed(failure);
        }
    }

    private void startFailed(Throwable failure) {
        if (closing.get()) {
            ready.completeExceptionally(failure);
        } else if (run.stop.getCount() > 0) { // otherwise a restart has interrupted this start
            run.listening.health().failed(failure);
            if (!ready.completeExceptionally(failure)) {
                fatal(failure);
            }
        }
    }

    /** Closes all stages and starts them again, because every component may hold state of the abandoned metadata. */
    private synchronized void restart(Run ending) {
        if (closing.get() || ending.stop.getCount() == 0) {
            return;
        }
        LOG.warn("broker restarting to join the recovered cluster node={}", nodeId());
        try {
            ending.listening.markStopping();
            stopStarter();
            ending.listening.close();
            stage = Stage.DISCOVERING;
            run = listen();
            run.starter.start();
        } catch (IOException | RuntimeException | Error failure) { // a broker without its stages must not stay up
            ready.completeExceptionally(failure);
            fatal(failure);
        }
    }

    private void fatal(Throwable reason) {
        run.listening.health().failed(reason);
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
        Leadership leadership = stage.leadershipOf(topic, partition);
        return leadership.isLeader() && leadership.ready() ? OptionalLong.of(leadership.term()) : OptionalLong.empty();
    }

    /** Blocks until the broker has been closed. */
    public void awaitClosed() throws InterruptedException {
        closed.await();
    }

    /** Returns why the closed broker could not close its storage, if so. The next start then recovers as after a crash. */
    public Optional<Exception> closeFailure() {
        return run.listening.closeFailure();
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
    public synchronized void close(Duration transferTimeout) {
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        LOG.info("broker stopping node={}", config.nodeId());
        run.listening.markStopping();
        stopStarter();
        if (!transferTimeout.isZero() && ready.isDone() && !ready.isCompletedExceptionally()) {
            stage.prepareShutdown(transferTimeout);
        }
        run.listening.close();
        closed.countDown();
        LOG.info("broker stopped node={}", config.nodeId());
    }

    /**
     * Simulates a killed process, as far as that is possible inside a running JVM: no leadership is transferred, nobody is
     * notified and no final checkpoint is written. Cut the connections first if peers and clients must receive nothing more. May
     * be called twice, and in place of {@link #close()}.
     */
    public synchronized void kill() {
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        LOG.info("broker killed node={}", config.nodeId());
        stopStarter();
        stage.abandon();
        run.listening.kill();
        closed.countDown();
    }

    private void stopStarter() {
        run.stop.countDown();
        try {
            run.starter.interrupt();
            run.starter.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
