package io.flotilla.broker.embedded;

import java.nio.file.Path;
import java.util.Map;

/**
 * The configuration of an embedded cluster.
 *
 * @param brokers 1 to 9; node ids start at 1. The first three brokers are the seeds, or only the first if there are fewer.
 * @param dataDirectory holds all data; a cluster that starts on it again finds its data
 * @param firstGrpcPort gRPC port of broker 1. That of broker n is 10 * (n - 1) higher; its internal port is one above that and
 *     its HTTP port two. 0 picks free ports, which are stored in the data directory.
 * @param overrides settings for every broker, by their names in the configuration file. A value of {@code listeners} or
 *     {@code advertised.listeners} without GRPC names the Kafka listeners, and the cluster adds the others.
 */
public record EmbeddedSettings(int brokers, Path dataDirectory, int firstGrpcPort, Map<String, String> overrides) {
    public EmbeddedSettings {
        if (brokers < 1 || brokers > 9) {
            throw new IllegalArgumentException("brokers " + brokers + " is outside [1, 9]");
        }
        if (firstGrpcPort < 0 || firstGrpcPort > 65_000) {
            throw new IllegalArgumentException("firstGrpcPort " + firstGrpcPort + " is outside [0, 65000]");
        }
        overrides = Map.copyOf(overrides);
    }

    public EmbeddedSettings(int brokers, Path dataDirectory, int firstGrpcPort) {
        this(brokers, dataDirectory, firstGrpcPort, Map.of());
    }
}
