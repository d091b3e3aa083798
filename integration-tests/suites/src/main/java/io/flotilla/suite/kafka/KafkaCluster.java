package io.flotilla.suite.kafka;

import io.flotilla.broker.ports.FreePorts;
import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.BrokerLog;
import io.flotilla.cluster.BrokerProcess;
import io.flotilla.cluster.Brokers;
import io.flotilla.cluster.LineWatch;
import io.flotilla.cluster.SystemCommand;
import io.flotilla.suite.checkout.Checkout;
import io.flotilla.suite.checkout.JvmFlags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster of Apache Kafka brokers on the loopback address, for comparisons. Each broker is a JVM with only the jars
 * of Kafka's release on its class path, and is also a controller (KRaft combined mode).
 *
 * <p>The caller closes the cluster; otherwise a shutdown hook kills the brokers.
 */
public final class KafkaCluster implements Brokers, AutoCloseable {
    private static final String CLUSTER_ID = "RmxvdGlsbGEtdG8tYmUtMQ";
    private static final String HOST = "127.0.0.1";

    /** The JVM flags that Kafka's own start scripts use. */
    private static final List<String> JVM_FLAGS = List.of(
            "-server",
            "-XX:+UseG1GC",
            "-XX:MaxGCPauseMillis=20",
            "-XX:InitiatingHeapOccupancyPercent=35",
            "-XX:+ExplicitGCInvokesConcurrent",
            "-Djava.awt.headless=true",
            "-Dorg.slf4j.simpleLogger.showDateTime=true");

    private final SortedMap<Integer, BrokerProcess> processes = new TreeMap<>();
    private final Thread killer = new Thread(this::killAll, "kill-kafka");
    private final Settings settings;
    private final List<Integer> clientPorts;
    private final List<Integer> controllerPorts;

    /**
     * The configuration of a Kafka cluster.
     *
     * @param brokers at least 1, with node ids 1, 2, …
     * @param directory contains {@code kafka-<id>/data}, {@code kafka-<id>/server.properties} and
     *     {@code kafka-<id>/broker.log}
     * @param heapMib each broker's heap size in MiB
     * @param overrides Kafka settings for every broker
     */
    public record Settings(int brokers, Path directory, int heapMib, Map<String, String> overrides) {
        public Settings {
            directory = directory.toAbsolutePath().normalize();
            overrides = Map.copyOf(overrides);
        }
    }

    private KafkaCluster(Settings settings, List<Integer> ports) {
        this.settings = settings;
        this.clientPorts = ports.subList(0, settings.brokers());
        this.controllerPorts = ports.subList(settings.brokers(), ports.size());
    }

    /**
     * Starts all brokers on empty data directories and waits until they are ready.
     *
     * @throws IOException if the directories cannot be written
     * @throws IllegalStateException if a broker does not become ready; the message ends with the last lines of its log
     */
    public static KafkaCluster start(Settings settings) throws IOException {
        KafkaCluster cluster = prepare(settings);
        try {
            cluster.startAll();
            return cluster;
        } catch (RuntimeException failure) {
            cluster.close();
            throw failure;
        }
    }

    /** Creates the directories and configuration files without starting any broker. */
    public static KafkaCluster prepare(Settings settings) throws IOException {
        KafkaCluster cluster = new KafkaCluster(settings, FreePorts.ofProcess().find(2 * settings.brokers(), Set.of()));
        for (int id : cluster.brokerIds()) {
            cluster.format(id);
        }
        Runtime.getRuntime().addShutdownHook(cluster.killer);
        return cluster;
    }

    /** Starts all brokers of a prepared cluster, and waits until they are ready. */
    public void startAll() {
        brokerIds().forEach(this::launch);
        brokerIds().forEach(this::awaitReady);
    }

    /** {@code host:port} of every broker, separated by commas. */
    @Override
    public String bootstrapServers() {
        return clientPorts.stream().map(port -> HOST + ":" + port).collect(Collectors.joining(","));
    }

    @Override
    public List<Integer> brokerIds() {
        return IntStream.rangeClosed(1, settings.brokers()).boxed().toList();
    }

    @Override
    public long pid(int id) {
        return process(id).pid();
    }

    @Override
    public void kill9(int id) {
        process(id).kill();
    }

    @Override
    public void launch(int id) {
        processes.put(
                id,
                BrokerProcess.start(id, command("kafka.Kafka", configFile(id).toString()), log(id)));
    }

    private BrokerProcess process(int id) {
        return Optional.ofNullable(processes.get(id))
                .orElseThrow(() -> new IllegalArgumentException("no broker has the id " + id));
    }

    public BrokerLog log(int id) {
        return new BrokerLog(directory(id).resolve("broker.log"));
    }

    /** Kills all brokers. May be called twice. */
    @Override
    public void close() {
        killAll();
        processes.values().forEach(BrokerProcess::awaitExit);
        try {
            Runtime.getRuntime().removeShutdownHook(killer);
        } catch (IllegalStateException alreadyEnding) {
            // The JVM is shutting down, and the hook kills the remaining brokers.
        }
    }

    private void killAll() {
        processes.values().forEach(BrokerProcess::killIfRunning);
    }

    private Path directory(int id) {
        return settings.directory().resolve("kafka-" + id);
    }

    public Path dataDirectory(int id) {
        return directory(id).resolve("data");
    }

    public Path configFile(int id) {
        return directory(id).resolve("server.properties");
    }

    /** Writes the configuration file and formats the data directory with Kafka's storage tool. */
    private void format(int id) throws IOException {
        Map<String, String> lines = new TreeMap<>();
        lines.put("node.id", Integer.toString(id));
        lines.put("process.roles", "broker,controller");
        lines.put("log.dirs", dataDirectory(id).toString());
        lines.put(
                "listeners",
                "PLAINTEXT://" + HOST + ":" + clientPorts.get(id - 1) + ",CONTROLLER://" + HOST + ":"
                        + controllerPorts.get(id - 1));
        lines.put("controller.listener.names", "CONTROLLER");
        lines.put(
                "controller.quorum.voters",
                IntStream.rangeClosed(1, settings.brokers())
                        .mapToObj(node -> node + "@" + HOST + ":" + controllerPorts.get(node - 1))
                        .collect(Collectors.joining(",")));
        String copies = Integer.toString(Math.min(3, settings.brokers()));
        lines.put("offsets.topic.replication.factor", copies);
        lines.put("transaction.state.log.replication.factor", copies);
        lines.put("transaction.state.log.min.isr", "1");
        lines.putAll(settings.overrides());
        Files.createDirectories(directory(id));
        Files.write(
                configFile(id),
                lines.entrySet().stream()
                        .map(line -> line.getKey() + "=" + line.getValue())
                        .toList());
        SystemCommand.run(command(
                        "kafka.tools.StorageTool",
                        "format",
                        "--cluster-id",
                        CLUSTER_ID,
                        "--config",
                        configFile(id).toString())
                .toArray(String[]::new));
    }

    private List<String> command(String mainClass, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-Xms" + settings.heapMib() + "m"); // as in Kafka's start script
        command.add("-Xmx" + settings.heapMib() + "m");
        command.addAll(JVM_FLAGS);
        Stream.of(System.getProperty(JvmFlags.KAFKA, "").split("\\s+"))
                .filter(flag -> !flag.isEmpty())
                .forEach(command::add);
        command.addAll(List.of("-cp", Checkout.kafkaLibraries().resolve("*").toString(), mainClass));
        command.addAll(List.of(arguments));
        return command;
    }

    @Override
    public void awaitReady(int id) {
        awaitReady(id, READY_TIMEOUT);
    }

    @Override
    public void awaitReady(int id, Duration timeout) {
        BrokerProcess process = process(id);
        LineWatch readiness = process.watchFor("Kafka Server started");
        Awaiting.until(
                timeout,
                "Kafka's broker " + id + " to be ready",
                () -> {
                    process.unexpectedExit().ifPresent(exit -> {
                        throw new IllegalStateException(exit);
                    });
                    return readiness.seen();
                },
                () -> "no such line in its log\n" + log(id).tail());
    }
}
