package io.flotilla.operator;

import io.flotilla.broker.Broker;
import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.ports.FreePorts;
import io.flotilla.cluster.DirectoryTree;
import io.flotilla.secured.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Brokers in this process that start without waiting for their cluster, and whose disks a test can exchange. */
final class SeedBrokers implements AutoCloseable {
    private final Path directory;
    private final Map<Integer, BrokerConfig> configs = new TreeMap<>();
    private final Map<Integer, Broker> running = new TreeMap<>();

    /** Starts the brokers and waits until they are ready. The first {@code seeds} of them vote on the metadata. */
    SeedBrokers(Path directory, int count, int seeds, Map<Integer, Map<String, String>> own) throws IOException {
        this.directory = directory;
        List<Integer> ports = FreePorts.ofProcess().find(4 * count, Set.of());
        String seedList = IntStream.rangeClosed(1, seeds)
                .mapToObj(id -> id + "@127.0.0.1:" + ports.get(id - 1))
                .collect(Collectors.joining(","));
        for (int id = 1; id <= count; id++) {
            Map<String, String> settings = new HashMap<>(own.getOrDefault(id, Map.of()));
            settings.put("node.id", Integer.toString(id));
            settings.put("data.dir", disk(id).toString());
            settings.put("cluster.seeds", seedList);
            settings.put(
                    "listeners",
                    "GRPC://127.0.0.1:" + ports.get(id - 1) + ",INTERNAL://127.0.0.1:" + ports.get(count + id - 1)
                            + ",KAFKA://127.0.0.1:" + ports.get(2 * count + id - 1) + ",HTTP://127.0.0.1:"
                            + ports.get(3 * count + id - 1));
            configs.put(id, BrokerConfig.of(settings));
            start(id);
        }
        awaitReady();
    }

    Path disk(int id) {
        return directory.resolve("broker-" + id);
    }

    String address(int id) {
        return Objects.requireNonNull(configs.get(id)).advertised().grpc().toString();
    }

    void start(int... ids) throws IOException {
        for (int id : ids) {
            running.put(id, Broker.start(Objects.requireNonNull(configs.get(id))));
        }
    }

    void awaitReady() throws IOException {
        for (Broker broker : running.values()) {
            broker.awaitReady(Operator.PATIENCE);
        }
    }

    void kill(int... ids) {
        IntStream.of(ids).mapToObj(running::remove).toList().parallelStream().forEach(Broker::kill);
    }

    void wipe(int... ids) throws IOException {
        for (int id : ids) {
            DirectoryTree.delete(disk(id));
        }
    }

    Shell run(int id, String line) {
        return Shell.run(line + " -b %s", address(id));
    }

    String output(int id, String line) {
        return Shell.output(line + " -b %s", address(id));
    }

    @Override
    public void close() {
        running.values().parallelStream().forEach(Broker::kill);
    }
}
