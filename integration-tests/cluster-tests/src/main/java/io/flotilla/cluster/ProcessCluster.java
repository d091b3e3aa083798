package io.flotilla.cluster;

import io.flotilla.broker.ports.FreePorts;
import io.flotilla.client.FlotillaClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of broker processes on this machine, by default on the loopback address. Each broker is a separate JVM,
 * started as in production.
 *
 * <p>The caller closes the cluster; otherwise a shutdown hook kills the brokers, unless they were deliberately
 * {@linkplain #leaveRunning() left running}. Only processes that were started here receive signals.
 *
 * <p>Threading: one thread modifies the cluster; any thread may query it.
 */
public final class ProcessCluster implements Brokers, AutoCloseable {
    /** Does not include the optional Kafka port. */
    private static final int PORTS_PER_BROKER = 3;

    private final ClusterSettings settings;
    private final SortedMap<Integer, BrokerHome> homes;
    private final Map<Integer, BrokerProcess> processes = new ConcurrentHashMap<>();
    private final Map<Integer, String> classPaths = new ConcurrentHashMap<>();
    private final Set<Integer> paused = ConcurrentHashMap.newKeySet();
    private final List<String> unexpectedExits = new CopyOnWriteArrayList<>();
    private final Thread killer = new Thread(this::killAll, "kill-brokers");
    private @Nullable FlotillaClient client;
    private boolean closed;

    private ProcessCluster(ClusterSettings settings, SortedMap<Integer, BrokerHome> homes) {
        this.settings = settings;
        this.homes = homes;
    }

    /**
     * Starts all brokers on empty or existing data directories and waits until they are ready.
     *
     * @throws IOException if the directories cannot be written
     * @throws IllegalStateException if a broker does not become ready; the message ends with the last lines of its log
     */
    public static ProcessCluster start(ClusterSettings settings) throws IOException {
        return start(settings, Placement.LOOPBACK);
    }

    /** Starts the brokers with a custom placement. The caller owns the placement, which must outlive the cluster. */
    public static ProcessCluster start(ClusterSettings settings, Placement placement) throws IOException {
        ProcessCluster cluster = prepare(settings, placement);
        try {
            cluster.startAll();
            return cluster;
        } catch (RuntimeException failure) {
            cluster.killAll();
            cluster.forgetHook();
            throw failure;
        }
    }

    /**
     * Creates the directories and configuration files without starting any broker, so that they can be started
     * individually.
     */
    public static ProcessCluster prepare(ClusterSettings settings) throws IOException {
        return prepare(settings, Placement.LOOPBACK);
    }

    /** Returns a port for another process, which no broker of this process's clusters will get. */
    public static int freePort() throws IOException {
        return FreePorts.ofProcess().find(1, Set.of()).get(0);
    }

    /** Like {@link #prepare(ClusterSettings)}, with a custom placement. */
    public static ProcessCluster prepare(ClusterSettings settings, Placement placement) throws IOException {
        int each = PORTS_PER_BROKER + (settings.kafka() ? 1 : 0);
        List<Integer> ports = FreePorts.ofProcess().find(each * settings.brokers(), Set.of());
        SortedMap<Integer, BrokerHome> homes = new TreeMap<>();
        for (int id = 1; id <= settings.brokers(); id++) {
            Path directory = settings.directory().resolve("broker-" + id);
            int first = each * (id - 1);
            homes.put(
                    id,
                    new BrokerHome(
                            id,
                            directory,
                            placement,
                            ports.get(first),
                            ports.get(first + 1),
                            ports.get(first + 2),
                            settings.kafka()
                                    ? OptionalInt.of(ports.get(first + PORTS_PER_BROKER))
                                    : OptionalInt.empty()));
        }
        String seeds = homes.values().stream()
                .limit(settings.seeds())
                .map(home -> home.id() + "@" + home.grpcAddress())
                .collect(Collectors.joining(","));
        for (BrokerHome home : homes.values()) {
            home.prepare(seeds, settings.overrides());
        }
        var cluster = new ProcessCluster(settings, homes);
        Runtime.getRuntime().addShutdownHook(cluster.killer);
        return cluster;
    }

    /** Node ids of all brokers, running or not. */
    @Override
    public List<Integer> brokerIds() {
        return List.copyOf(homes.keySet());
    }

    /** Node ids of the brokers whose processes are running, paused ones included. */
    public List<Integer> runningIds() {
        return homes.keySet().stream().filter(this::isRunning).toList();
    }

    /** Node ids of the brokers that run and are not paused. */
    public List<Integer> respondingIds() {
        return runningIds().stream().filter(id -> !paused.contains(id)).toList();
    }

    public boolean isRunning(int id) {
        BrokerProcess process = processes.get(id);
        return process != null && process.isRunning();
    }

    /** Returns the gRPC {@code host:port} of every broker, separated by commas. */
    public String bootstrap() {
        return homes.values().stream().map(BrokerHome::grpcAddress).collect(Collectors.joining(","));
    }

    /**
     * Returns the Kafka {@code host:port} of every broker, separated by commas, or an empty string without Kafka
     * listeners.
     */
    @Override
    public String bootstrapServers() {
        return homes.values().stream()
                .flatMap(home -> home.kafkaAddress().stream())
                .collect(Collectors.joining(","));
    }

    /** Returns the gRPC {@code host:port} of one broker. */
    public String address(int id) {
        return home(id).grpcAddress();
    }

    /** Returns the {@code host:port} at which a broker serves its metrics and health checks. */
    public String httpAddress(int id) {
        return home(id).httpAddress();
    }

    public Path dataDirectory(int id) {
        return home(id).dataDirectory();
    }

    public Path configFile(int id) {
        return home(id).configFile();
    }

    public BrokerLog log(int id) {
        return home(id).log();
    }

    /** Process id of a broker that was started. */
    @Override
    public long pid(int id) {
        return process(id).pid();
    }

    /** Makes a broker run another release from its next start on. */
    public void useRelease(int id, String classPath) {
        classPaths.put(id, classPath);
    }

    /** Makes a broker run this JVM's classes from its next start on, as it does by default. */
    public void useOwnRelease(int id) {
        classPaths.remove(id);
    }

    /** Starts all brokers that do not run, and waits until they are ready. */
    public void startAll() {
        List<Integer> stopped =
                homes.keySet().stream().filter(id -> !isRunning(id)).toList();
        stopped.forEach(this::launch);
        stopped.forEach(this::awaitReady);
    }

    /** Starts one broker and waits until it is ready. */
    public void start(int id) {
        launch(id);
        awaitReady(id);
    }

    /** Starts one broker's process without waiting. */
    @Override
    public void launch(int id) {
        if (isRunning(id)) {
            throw new IllegalStateException("broker " + id + " is already running (pid " + pid(id) + ")");
        }
        noteUnexpectedExit(processes.get(id));
        String classPath = classPaths.getOrDefault(id, BrokerHome.OWN_CLASS_PATH);
        processes.put(id, BrokerProcess.start(id, home(id).command(settings.heapMib(), classPath), log(id)));
    }

    /**
     * Waits until a broker has logged that it is ready.
     *
     * @throws IllegalStateException if it exits or is not ready in time
     */
    @Override
    public void awaitReady(int id) {
        awaitReady(id, READY_TIMEOUT);
    }

    @Override
    public void awaitReady(int id, Duration timeout) {
        BrokerProcess process = process(id);
        LineWatch readiness = process.watchFor("broker ready node=" + id + " ");
        Awaiting.until(
                timeout,
                "broker " + id + " to be ready",
                () -> {
                    process.unexpectedExit().ifPresent(exit -> {
                        throw new IllegalStateException(exit);
                    });
                    return readiness.seen();
                },
                () -> "no such line in its log\n" + log(id).tail());
    }

    /** Returns a condition to poll for whether the broker's current process has logged that it is ready. */
    public BooleanSupplier readiness(int id) {
        return process(id).watchFor("broker ready node=" + id + " ")::seen;
    }

    /** Waits for a broker to exit by itself, for example because it cannot start, and returns its exit code. */
    public int awaitExit(int id) {
        return process(id).awaitOwnExit();
    }

    /** Allows the broker's current process to exit by itself, for example when its disk is removed. */
    public void expectExit(int id) {
        process(id).expectExit();
    }

    /** Sends SIGKILL and waits until the process has exited. */
    @Override
    public void kill9(int id) {
        process(id).kill();
        paused.remove(id);
    }

    /** Sends SIGKILL to all running brokers before waiting for any of them. */
    public void killAll9() {
        List<Integer> running = runningIds();
        running.forEach(id -> process(id).killIfRunning());
        running.forEach(this::kill9);
    }

    /** Sends SIGTERM and waits until the process has exited. */
    public void stop(int id) {
        process(id).terminate();
    }

    /** Sends SIGSTOP. The process keeps its sockets and locks. */
    public void pause(int id) {
        process(id).pause();
        paused.add(id);
    }

    /** Sends SIGCONT. */
    public void resume(int id) {
        process(id).resume();
        paused.remove(id);
    }

    /** Returns a client of this cluster. It is created on the first call and closed with the cluster. */
    public synchronized FlotillaClient client() {
        if (client == null) {
            client = FlotillaClient.connect(bootstrap());
        }
        return client;
    }

    /** Returns a view of the partition leaders, as reported by the running brokers. */
    public Leaders leaders() {
        return new Leaders(this);
    }

    /** Describes each unexpected exit, with the last lines of the broker's log. */
    public List<String> unexpectedExits() {
        List<String> exits = new ArrayList<>(unexpectedExits);
        processes.values().forEach(process -> process.unexpectedExit().ifPresent(exits::add));
        return exits;
    }

    /** Detaches the brokers: neither {@link #close} nor the exit of this JVM stops them. */
    public void leaveRunning() {
        closed = true;
        closeClient();
        forgetHook();
    }

    /**
     * Kills all brokers. May be called twice.
     *
     * @throws IllegalStateException if a broker exited unexpectedly
     */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        closeClient();
        List<String> exits = unexpectedExits();
        processes.values().forEach(BrokerProcess::kill);
        forgetHook();
        if (!exits.isEmpty()) {
            throw new IllegalStateException(String.join("\n", exits));
        }
    }

    private synchronized void closeClient() {
        if (client != null) {
            client.close();
        }
    }

    private void noteUnexpectedExit(@Nullable BrokerProcess earlier) {
        Optional.ofNullable(earlier).flatMap(BrokerProcess::unexpectedExit).ifPresent(unexpectedExits::add);
    }

    private void killAll() {
        processes.values().forEach(BrokerProcess::killIfRunning);
    }

    private void forgetHook() {
        try {
            Runtime.getRuntime().removeShutdownHook(killer);
        } catch (IllegalStateException alreadyEnding) {
            // The JVM is shutting down, and the hook kills the remaining brokers.
        }
    }

    private BrokerHome home(int id) {
        BrokerHome home = homes.get(id);
        if (home == null) {
            throw new IllegalArgumentException("no broker has the id " + id + ", there are " + homes.keySet());
        }
        return home;
    }

    private BrokerProcess process(int id) {
        BrokerProcess process = processes.get(home(id).id());
        if (process == null) {
            throw new IllegalStateException("broker " + id + " was never started");
        }
        return process;
    }
}
