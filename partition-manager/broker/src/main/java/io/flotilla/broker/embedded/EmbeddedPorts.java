package io.flotilla.broker.embedded;

import io.flotilla.broker.ports.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ports of an embedded cluster. The gRPC and Raft ports are chosen once and stored in the data directory, because the voters'
 * addresses are part of the data. The HTTP and Kafka ports are chosen at each start ({@link FreePorts}).
 */
final class EmbeddedPorts {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedPorts.class);
    private static final String FILE = "ports";
    private static final int PORTS_PER_BROKER = 2;
    private static final int DISTANCE = 10;
    private static final int NO_PORT = 0;

    private final List<Integer> ports;
    private final List<Integer> httpPorts;

    /** 0 for a broker that gets none. */
    private final List<Integer> kafkaPorts;

    private EmbeddedPorts(List<Integer> ports, List<Integer> httpPorts, List<Integer> kafkaPorts) {
        this.ports = ports;
        this.httpPorts = httpPorts;
        this.kafkaPorts = kafkaPorts;
    }

    static EmbeddedPorts of(EmbeddedSettings settings) throws IOException {
        return settings.firstGrpcPort() > 0 ? derived(settings) : remembered(settings);
    }

    private static EmbeddedPorts derived(EmbeddedSettings settings) {
        List<Integer> ports = new ArrayList<>();
        List<Integer> httpPorts = new ArrayList<>();
        List<Integer> kafkaPorts = new ArrayList<>();
        for (int index = 0; index < settings.brokers(); index++) {
            int grpc = settings.firstGrpcPort() + DISTANCE * index;
            ports.add(grpc);
            ports.add(grpc + 1);
            httpPorts.add(grpc + 2);
            kafkaPorts.add(freeOrNone(grpc - 2));
        }
        return new EmbeddedPorts(ports, httpPorts, kafkaPorts);
    }

    /** A Kafka broker on the same machine may hold the default port, which must not prevent this cluster from starting. */
    private static int freeOrNone(int port) {
        if (port > 0) {
            try (ServerSocket probe = new ServerSocket()) {
                probe.setReuseAddress(true);
                probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                return port;
            } catch (IOException taken) {
                LOG.warn("port {} is in use, so this broker has no Kafka listener", port);
            }
        }
        return NO_PORT;
    }

    private static EmbeddedPorts remembered(EmbeddedSettings settings) throws IOException {
        Path file = settings.dataDirectory().resolve(FILE);
        List<Integer> ports = new ArrayList<>();
        if (Files.exists(file)) {
            for (String line : Files.readAllLines(file, StandardCharsets.UTF_8)) {
                ports.add(port(file, line));
            }
        }
        int missing = Math.max(0, PORTS_PER_BROKER * settings.brokers() - ports.size());
        int others = missing + settings.brokers();
        List<Integer> free = FreePorts.ofProcess() // in one call, so that they differ
                .find(others + settings.brokers(), Set.copyOf(ports));
        if (missing > 0) {
            ports.addAll(free.subList(0, missing));
            Files.write(file, ports.stream().map(String::valueOf).toList(), StandardCharsets.UTF_8);
        }
        return new EmbeddedPorts(ports, free.subList(missing, others), free.subList(others, free.size()));
    }

    private static int port(Path file, String line) throws IOException {
        try {
            return Integer.parseInt(line);
        } catch (NumberFormatException damaged) {
            throw new IOException(
                    file + " contains '" + line
                            + "', which is not a port; correct it, because the stored data identifies the brokers by"
                            + " their ports",
                    damaged);
        }
    }

    /** Returns the broker whose gRPC or Raft port this is; empty if there is none. */
    OptionalInt brokerAt(int port) {
        int index = ports.indexOf(port);
        return index < 0 ? OptionalInt.empty() : OptionalInt.of(index / PORTS_PER_BROKER + 1);
    }

    /** @param nodeId 1 or more */
    int grpc(int nodeId) {
        return ports.get(PORTS_PER_BROKER * (nodeId - 1));
    }

    /** @param nodeId 1 or more */
    int internal(int nodeId) {
        return ports.get(PORTS_PER_BROKER * (nodeId - 1) + 1);
    }

    /** @param nodeId 1 or more */
    int http(int nodeId) {
        return httpPorts.get(nodeId - 1);
    }

    /**
     * Empty if the port that the broker would have is taken.
     *
     * @param nodeId 1 or more
     */
    OptionalInt kafka(int nodeId) {
        int port = kafkaPorts.get(nodeId - 1);
        return port == NO_PORT ? OptionalInt.empty() : OptionalInt.of(port);
    }
}
