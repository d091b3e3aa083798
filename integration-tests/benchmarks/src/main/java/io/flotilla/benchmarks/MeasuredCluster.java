package io.flotilla.benchmarks;

import static java.util.Objects.requireNonNull;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.FlotillaClient;
import io.flotilla.client.NewTopic;
import io.flotilla.client.ReplicaDescription;
import io.flotilla.cluster.ClusterSettings;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.runner.WorkDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The cluster under test: either the user's, or one started for the benchmark. A benchmark creates its own topics in
 * it.
 */
public final class MeasuredCluster implements AutoCloseable {
    public static final int REPLICAS = 3;

    private static final Duration LEADERS_TIMEOUT = Duration.ofMinutes(10);

    private final FlotillaClient client;
    private final @Nullable ProcessCluster processes;
    private int topics;

    private MeasuredCluster(ProcessCluster processes) {
        this.client = processes.client();
        this.processes = processes;
    }

    /** Takes ownership of a client of the user's cluster. */
    MeasuredCluster(FlotillaClient client) {
        this.client = client;
        this.processes = null;
    }

    /**
     * Starts three brokers. The caller closes the cluster.
     *
     * @param overrides settings for every broker, named as in its configuration file
     */
    public static MeasuredCluster start(WorkDirectory directory, int heapMib, Map<String, String> overrides)
            throws IOException {
        return new MeasuredCluster(ProcessCluster.start(
                new ClusterSettings(REPLICAS, directory.newDirectory("cluster"), heapMib, overrides)));
    }

    FlotillaClient client() {
        return client;
    }

    public ProcessCluster processes() {
        return requireNonNull(processes, "the benchmark did not start the brokers of this cluster");
    }

    /**
     * Creates a topic and returns its name. In the user's cluster the name is random, so that it cannot collide with an
     * existing topic.
     */
    public String newTopic(int partitionCount) {
        String topic = "benchmark-" + (processes == null ? UUID.randomUUID().toString() : Integer.toString(++topics));
        client.admin().createTopic(NewTopic.of(topic, partitionCount, REPLICAS));
        if (processes != null) {
            processes.leaders().await(topic, partitionCount, LEADERS_TIMEOUT);
        }
        return topic;
    }

    public List<ReplicaDescription> replicasOn(int broker) {
        return client.admin()
                .describeBroker(BrokerAddress.parse(processes().address(broker)))
                .replicas();
    }

    @Override
    public void close() {
        if (processes == null) {
            client.close();
        } else {
            processes.close();
        }
    }
}
