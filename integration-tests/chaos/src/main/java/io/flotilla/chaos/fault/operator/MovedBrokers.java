package io.flotilla.chaos.fault.operator;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.cluster.ProcessCluster;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * Runs brokers with every listener on a new port. The other brokers' files and the workloads' bootstrap addresses keep the
 * former ones. Closing kills the brokers and restores their configuration.
 */
final class MovedBrokers implements AutoCloseable {
    private static final String GRPC = "GRPC://";
    private static final int PORT_ATTEMPTS_MAX = 100;

    private final FaultContext context;
    private final List<Integer> brokers;
    private final Map<Path, String> originalFiles = new HashMap<>();
    private final Map<Integer, String> grpcAddresses = new TreeMap<>();

    MovedBrokers(FaultContext context, List<Integer> brokers) {
        this.context = context;
        this.brokers = brokers;
    }

    /** Starts the stopped brokers, and returns their new bootstrap addresses. */
    String start() throws IOException {
        Map<Path, Properties> files = new HashMap<>();
        for (int id : brokers) {
            Path file = context.cluster().configFile(id);
            String text = Files.readString(file);
            originalFiles.put(file, text);
            Properties settings = new Properties();
            settings.load(new StringReader(text));
            settings.setProperty("listeners", newListeners(id, settings.getProperty("listeners", "")));
            settings.remove("advertised.listeners");
            files.put(file, settings);
        }
        for (Map.Entry<Path, Properties> file : files.entrySet()) {
            Properties settings = file.getValue();
            settings.setProperty("cluster.seeds", newSeeds(settings.getProperty("cluster.seeds", "")));
            StringWriter text = new StringWriter();
            settings.store(text, "moved by a fault");
            Files.writeString(file.getKey(), text.toString());
        }
        context.start(brokers);
        return String.join(",", grpcAddresses.values());
    }

    private String newListeners(int broker, String listeners) throws IOException {
        List<String> all = new ArrayList<>();
        for (String listener : listeners.split(",", -1)) {
            String moved = listener.substring(0, listener.lastIndexOf(':') + 1) + newPort();
            all.add(moved);
            if (moved.startsWith(GRPC)) {
                grpcAddresses.put(broker, moved.substring(GRPC.length()));
            }
        }
        return String.join(",", all);
    }

    /** Free ports repeat in a long run, and those of stopped brokers are among them. */
    private int newPort() throws IOException {
        StringBuilder files = new StringBuilder();
        for (int id : context.cluster().brokerIds()) {
            files.append(Files.readString(context.cluster().configFile(id)));
        }
        for (int attempt = 0; attempt < PORT_ATTEMPTS_MAX; attempt++) {
            int port = ProcessCluster.freePort();
            if (files.indexOf(":" + port) < 0) {
                return port;
            }
        }
        throw new IOException("only the brokers' own ports are free; end other clusters on this machine");
    }

    private String newSeeds(String seeds) {
        List<String> all = new ArrayList<>();
        for (String seed : seeds.split(",", -1)) {
            String[] parts = seed.split("@", 2);
            all.add(parts[0] + "@" + grpcAddresses.getOrDefault(Integer.valueOf(parts[0]), parts[1]));
        }
        return String.join(",", all);
    }

    @Override
    public void close() throws IOException {
        context.kill(brokers);
        for (Map.Entry<Path, String> file : originalFiles.entrySet()) {
            Files.writeString(file.getKey(), file.getValue());
        }
    }
}
