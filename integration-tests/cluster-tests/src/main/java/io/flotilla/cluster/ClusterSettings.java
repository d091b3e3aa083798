package io.flotilla.cluster;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The configuration of a cluster of broker processes.
 *
 * @param brokers 1 to 9, with node ids 1, 2, … The first three are the seeds, or only the first if there are fewer than
 *     three.
 * @param directory contains {@code broker-<id>/data}, {@code broker-<id>/broker.properties} and
 *     {@code broker-<id>/broker.log}
 * @param heapMib each broker's heap size in MiB, at least 64
 * @param overrides settings for every broker, named as in its configuration file
 * @param kafka whether the brokers have a Kafka listener
 */
public record ClusterSettings(int brokers, Path directory, int heapMib, Map<String, String> overrides, boolean kafka) {
    public static final int DEFAULT_HEAP_MIB = 512;
    private static final int BROKERS_MAX = 9;
    private static final int HEAP_MIB_MIN = 64;
    private static final int SEEDS_MAX = 3;

    public ClusterSettings {
        if (brokers < 1 || brokers > BROKERS_MAX) {
            throw new IllegalArgumentException("brokers " + brokers + " is outside [1, " + BROKERS_MAX + "]");
        }
        if (heapMib < HEAP_MIB_MIN) {
            throw new IllegalArgumentException("heap of " + heapMib + " MiB is below " + HEAP_MIB_MIN);
        }
        directory = directory.toAbsolutePath().normalize();
        overrides = Map.copyOf(overrides);
    }

    /** Configures brokers without a Kafka listener. */
    public ClusterSettings(int brokers, Path directory, int heapMib, Map<String, String> overrides) {
        this(brokers, directory, heapMib, overrides, false);
    }

    /** Brokers with a heap of {@value #DEFAULT_HEAP_MIB} MiB and default settings. */
    public static ClusterSettings of(int brokers, Path directory) {
        return new ClusterSettings(brokers, directory, DEFAULT_HEAP_MIB, Map.of());
    }

    /** Returns a copy with one more setting for every broker. */
    public ClusterSettings with(String name, String value) {
        Map<String, String> more = new HashMap<>(overrides);
        more.put(name, value);
        return new ClusterSettings(brokers, directory, heapMib, more, kafka);
    }

    /** Returns a copy with another heap size. */
    public ClusterSettings withHeapMib(int newHeapMib) {
        return new ClusterSettings(brokers, directory, newHeapMib, overrides, kafka);
    }

    /** Returns a copy with a Kafka listener on every broker. */
    public ClusterSettings withKafka() {
        return new ClusterSettings(brokers, directory, heapMib, overrides, true);
    }

    int seeds() {
        return brokers < SEEDS_MAX ? 1 : SEEDS_MAX;
    }
}
