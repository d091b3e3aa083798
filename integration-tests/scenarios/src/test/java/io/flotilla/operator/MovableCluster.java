package io.flotilla.operator;

import io.flotilla.broker.Broker;
import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.client.FlotillaClient;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.secured.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Brokers in this JVM whose addresses a test chooses. Host {@code n} is {@code 127.0.0.n}, and brokers 1 to 3 are the seeds. */
final class MovableCluster implements AutoCloseable {
    private final Path directory;
    private final Map<Integer, Host> hosts = new TreeMap<>();
    private final Map<Integer, Broker> running = new TreeMap<>();

    record Host(String name, int grpcPort, int raftPort, int kafkaPort) {
        static Host at(int number) throws IOException {
            return new Host(
                    "127.0.0." + number,
                    ProcessCluster.freePort(),
                    ProcessCluster.freePort(),
                    ProcessCluster.freePort());
        }

        static List<Host> range(int first, int count) throws IOException {
            List<Host> hosts = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                hosts.add(at(first + i));
            }
            return hosts;
        }

        String kafka() {
            return name + ":" + kafkaPort;
        }

        String grpc() {
            return name + ":" + grpcPort;
        }
    }

    MovableCluster(Path directory, List<Host> hosts) {
        this.directory = directory;
        place(hosts);
    }

    /** Sets the hosts of brokers 1, 2 and so on, for later starts. */
    void place(List<Host> all) {
        for (int id = 1; id <= all.size(); id++) {
            place(id, all.get(id - 1));
        }
    }

    void place(int id, Host host) {
        hosts.put(id, host);
    }

    Host host(int id) {
        return Objects.requireNonNull(hosts.get(id));
    }

    void start(int... ids) throws IOException {
        for (int id : ids) {
            launch(id, Map.of());
        }
        awaitReady();
    }

    void launch(int id, Map<String, String> overrides) throws IOException {
        Map<String, String> settings = new HashMap<>();
        settings.put("node.id", Integer.toString(id));
        settings.put("data.dir", directory.resolve("broker-" + id).toString());
        settings.put(
                "listeners",
                "GRPC://" + host(id).grpc() + ",INTERNAL://" + host(id).name() + ":" + host(id).raftPort() + ",KAFKA://"
                        + host(id).kafka());
        settings.put("cluster.seeds", seeds(1, 2, 3));
        settings.putAll(overrides);
        running.put(id, Broker.start(BrokerConfig.of(settings)));
    }

    String seeds(int... ids) {
        return Arrays.stream(ids).mapToObj(id -> id + "@" + host(id).grpc()).collect(Collectors.joining(","));
    }

    void awaitReady() throws IOException {
        for (Broker broker : running.values()) {
            broker.awaitReady(Operator.PATIENCE);
        }
    }

    void stop(int... ids) {
        Arrays.stream(ids)
                .forEach(id -> Objects.requireNonNull(running.remove(id)).close(Duration.ZERO));
    }

    /** Runs a command that must succeed, through the running broker with the lowest id. */
    String output(String line) {
        return Shell.output(line + " -b %s", running.values().iterator().next().grpc());
    }

    /** Returns whether the metadata names one of the running brokers as the leader of a topic's first partition. */
    boolean leads(String topic) {
        try (FlotillaClient client = FlotillaClient.connect(host(1).grpc())) {
            return client.admin().describeTopic(topic).partitions().get(0).leaderBrokerId().stream()
                    .anyMatch(running::containsKey);
        }
    }

    void awaitHealthy() {
        output("cluster show --wait healthy=" + Operator.PATIENCE.toSeconds() + "s");
    }

    /** Creates a topic of one partition on these brokers and writes one record. */
    void createOn(String topic, String brokers) {
        output("topic create " + topic + " -p 1 -r " + brokers.split(",", -1).length);
        output("partition move " + topic + " 0 --to " + brokers + " --wait 90s");
        output("produce " + topic);
    }

    /** Writes one more record, and returns how many a consumer reads. */
    long appendAndCount(String topic) {
        output("produce " + topic);
        return output("consume " + topic + " --until end").lines().count();
    }

    @Override
    public void close() {
        running.values().forEach(broker -> broker.close(Duration.ZERO));
    }
}
