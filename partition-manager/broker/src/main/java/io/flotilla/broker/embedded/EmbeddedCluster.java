package io.flotilla.broker.embedded;

import io.flotilla.broker.Broker;
import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.config.ConfigSources;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.raftlog.raft.RaftSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster in this JVM, on the loopback address, with fault injection: you can {@link #kill} and {@link #restart} a broker,
 * {@link #pause} and {@link #resume} it, or {@link #cut} it off from others and {@link #heal} the network.
 *
 * <p>Threading: every method may be called by any thread.
 */
public final class EmbeddedCluster implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
    private static final int SEEDS_MAX = 3;

    private final EmbeddedSettings settings;
    private final IntFunction<Map<String, String>> ownSettings;
    private final EmbeddedPorts ports;
    private final FaultyNetwork network;
    private final SortedMap<Integer, Broker> running = new ConcurrentSkipListMap<>();
    private final boolean temporary;

    private EmbeddedCluster(EmbeddedSettings settings, IntFunction<Map<String, String>> ownSettings, boolean temporary)
            throws IOException {
        this.ownSettings = ownSettings;
        this.settings = settings;
        this.temporary = temporary;
        this.ports = EmbeddedPorts.of(settings);
        this.network = new FaultyNetwork(ports::brokerAt);
    }

    /**
     * Starts the brokers and waits until all of them are ready. The caller owns the cluster.
     *
     * @throws IOException if a broker cannot start
     */
    public static EmbeddedCluster start(EmbeddedSettings settings) throws IOException {
        return start(settings, nodeId -> Map.of());
    }

    /**
     * Starts a cluster with settings that differ between brokers, such as their certificates.
     *
     * @param ownSettings called with the node id at each start of a broker; its result overrides the common settings
     */
    public static EmbeddedCluster start(EmbeddedSettings settings, IntFunction<Map<String, String>> ownSettings)
            throws IOException {
        Files.createDirectories(settings.dataDirectory());
        return start(settings, ownSettings, false);
    }

    /**
     * Starts a cluster in a new temporary directory, which is deleted when the cluster closes.
     *
     * @param brokers 1 to 9
     * @param overrides settings for every broker, by their names in the configuration file
     */
    public static EmbeddedCluster startTemporary(int brokers, Map<String, String> overrides) throws IOException {
        Path directory = Files.createTempDirectory("flotilla-embedded-");
        try {
            return start(new EmbeddedSettings(brokers, directory, 0, overrides), nodeId -> Map.of(), true);
        } catch (Throwable failure) {
            TemporaryDirectory.delete(directory);
            throw failure;
        }
    }

    private static EmbeddedCluster start(
            EmbeddedSettings settings, IntFunction<Map<String, String>> ownSettings, boolean temporary)
            throws IOException {
        EmbeddedCluster cluster = new EmbeddedCluster(settings, ownSettings, temporary);
        try {
            for (int nodeId = 1; nodeId <= settings.brokers(); nodeId++) {
                cluster.running.put(nodeId, cluster.startBroker(nodeId));
            }
            for (Broker broker : cluster.running.values()) {
                broker.awaitReady(START_TIMEOUT);
            }
            return cluster;
        } catch (Throwable failure) { // do not leave a partial cluster running
            cluster.close();
            throw failure;
        }
    }

    private Broker startBroker(int nodeId) throws IOException {
        return Broker.start(configOf(nodeId), network.of(nodeId));
    }

    private BrokerConfig configOf(int nodeId) {
        return BrokerConfig.of(settingsOf(settings, ports, nodeId, ownSettings.apply(nodeId)));
    }

    /**
     * Validates the settings of the first broker without starting it.
     *
     * @return warnings for the operator
     * @throws io.flotilla.broker.config.ConfigException if a key is unknown or a value is invalid
     */
    public static List<String> validate(EmbeddedSettings settings) throws IOException {
        return ConfigSources.load(settingsOf(settings, EmbeddedPorts.of(settings), 1, Map.of()))
                .warnings();
    }

    private static Map<String, String> settingsOf(
            EmbeddedSettings settings, EmbeddedPorts ports, int nodeId, Map<String, String> own) {
        int seedCount = settings.brokers() < SEEDS_MAX ? 1 : SEEDS_MAX;
        Map<String, String> config = new HashMap<>();
        config.put("node.id", Integer.toString(nodeId));
        config.put(
                "data.dir", settings.dataDirectory().resolve("broker-" + nodeId).toString());
        config.put(
                "cluster.seeds",
                IntStream.rangeClosed(1, seedCount)
                        .mapToObj(seed -> seed + "@127.0.0.1:" + ports.grpc(seed))
                        .collect(Collectors.joining(",")));
        String advertised =
                "GRPC://127.0.0.1:" + ports.grpc(nodeId) + ",INTERNAL://127.0.0.1:" + ports.internal(nodeId);
        String bound = advertised + ",HTTP://127.0.0.1:" + ports.http(nodeId);
        OptionalInt kafka = ports.kafka(nodeId);
        config.put("listeners", kafka.isEmpty() ? bound : bound + ",KAFKA://127.0.0.1:" + kafka.getAsInt());
        config.putAll(settings.overrides());
        config.putAll(own);
        config.computeIfPresent("listeners", (name, given) -> completed(given, bound));
        config.computeIfPresent("advertised.listeners", (name, given) -> completed(given, advertised));
        return config;
    }

    /** A value without GRPC names only Kafka listeners, because the caller cannot know the ports that the cluster chooses. */
    private static String completed(String listeners, String chosen) {
        return listeners.isEmpty() || listeners.contains("GRPC://") ? listeners : chosen + "," + listeners;
    }

    /** Returns the running brokers, sorted by node id. */
    public List<Broker> brokers() {
        return List.copyOf(running.values());
    }

    /** Returns the bootstrap address for Flotilla clients: {@code host:port} of every running broker, separated by commas. */
    public String bootstrap() {
        return running.values().stream().map(broker -> broker.grpc().toString()).collect(Collectors.joining(","));
    }

    /** Returns the value of {@code bootstrap.servers} for Kafka clients. */
    public String bootstrapServers() {
        return running.values().stream()
                .flatMap(broker -> broker.kafka().stream())
                .map(HostPort::toString)
                .collect(Collectors.joining(","));
    }

    /**
     * Returns the broker that leads a partition, according to the brokers' own replicas. If two claim to lead, it is the one with
     * the higher term. Empty if there is no leader or the partition is unknown.
     */
    public OptionalInt leaderOf(String topic, int partition) {
        OptionalInt leader = OptionalInt.empty();
        long newest = -1;
        for (Broker broker : running.values()) {
            long term = broker.leadershipTerm(topic, partition).orElse(-1);
            if (term > newest) {
                newest = term;
                leader = OptionalInt.of(broker.nodeId());
            }
        }
        return leader;
    }

    /** Shuts one broker down gracefully. Its data is kept. */
    public void stop(int nodeId) {
        Broker broker = running.remove(requireNode(nodeId));
        if (broker != null) {
            broker.close();
        }
    }

    /**
     * Kills one broker as if its process had died: connections break, no leadership is transferred and no final checkpoint is
     * written. Its files contain everything that it acknowledged, and are kept for {@link #restart}.
     */
    public void kill(int nodeId) {
        Broker broker = running.remove(requireNode(nodeId));
        if (broker != null) {
            network.change(faults -> faults.withDead(nodeId, true));
            broker.kill();
        }
    }

    /**
     * Restarts a stopped or killed broker with its data and ports, and waits until it is ready.
     *
     * @throws IllegalArgumentException if the cluster has no such broker
     * @throws IllegalStateException    if it is running
     * @throws IOException              if it cannot start
     */
    public Broker restart(int nodeId) throws IOException {
        if (running.containsKey(requireNode(nodeId))) {
            throw new IllegalStateException("broker " + nodeId + " is running; stop it first");
        }
        network.change(faults -> faults.withDead(nodeId, false));
        Broker broker = startBroker(nodeId);
        try {
            broker.awaitReady(START_TIMEOUT);
        } catch (Throwable failure) { // release its ports and directory
            broker.close();
            throw failure;
        }
        running.put(nodeId, broker);
        return broker;
    }

    /**
     * Simulates a stopped process or a long garbage collection: the broker exchanges no bytes with brokers or clients, while its
     * connections stay open and new ones are accepted. Its threads and its HTTP port keep running.
     */
    public void pause(int nodeId) {
        requireBreakable();
        int node = requireNode(nodeId);
        network.change(faults -> faults.withPaused(node, true));
    }

    /** Ends a {@link #pause}, and delivers the delayed bytes. Does nothing if the broker is not paused. */
    public void resume(int nodeId) {
        int node = requireNode(nodeId);
        network.change(faults -> faults.withPaused(node, false));
    }

    /** Cuts the network between two brokers; clients still reach both. */
    public void cut(int nodeId, int otherId) {
        requireBreakable();
        requireTwo(nodeId, otherId);
        network.change(faults -> faults.withCut(nodeId, otherId, true));
    }

    /** Cuts the network between one broker and all others; clients still reach it. */
    public void cut(int nodeId) {
        requireBreakable();
        changeCuts(nodeId, true);
    }

    /** Restores the network between two brokers after {@link #cut(int, int)}. */
    public void heal(int nodeId, int otherId) {
        requireTwo(nodeId, otherId);
        network.change(faults -> faults.withCut(nodeId, otherId, false));
    }

    /** Restores the network between one broker and all others. */
    public void heal(int nodeId) {
        changeCuts(nodeId, false);
    }

    private void changeCuts(int nodeId, boolean cut) {
        requireNode(nodeId);
        network.change(faults -> {
            NetworkFaults changed = faults;
            for (int other = 1; other <= settings.brokers(); other++) {
                changed = other == nodeId ? changed : changed.withCut(nodeId, other, cut);
            }
            return changed;
        });
    }

    private int requireNode(int nodeId) {
        if (nodeId < 1 || nodeId > settings.brokers()) {
            throw new IllegalArgumentException("node id " + nodeId + " is outside [1, " + settings.brokers() + "]");
        }
        return nodeId;
    }

    private void requireTwo(int nodeId, int otherId) {
        if (requireNode(nodeId) == requireNode(otherId)) {
            throw new IllegalArgumentException("there is no network between broker " + nodeId + " and itself");
        }
    }

    /** Faults cannot be injected into the connections of Ratis's own transport. */
    private void requireBreakable() {
        if (configOf(1).raftTransport() != RaftSettings.Transport.Kind.NETTY) {
            throw new IllegalStateException("with raft.transport=grpc the connections between brokers cannot be cut or"
                    + " paused; leave that setting at netty, its default");
        }
    }

    /** Stops all brokers concurrently, so that none waits for another. May be called twice. */
    @Override
    public void close() {
        List<Thread> stops = brokers().stream()
                .map(broker -> new Thread(() -> broker.close(Duration.ZERO), "broker-" + broker.nodeId() + "-stop"))
                .toList();
        running.clear();
        stops.forEach(Thread::start);
        for (Thread stop : stops) {
            try {
                stop.join();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        network.close();
        if (temporary) {
            TemporaryDirectory.delete(settings.dataDirectory());
        }
    }
}
