package io.flotilla.benchmarks;

import io.flotilla.client.ClientSettings;
import io.flotilla.client.FlotillaClient;
import io.flotilla.client.NewTopic;
import java.io.IOException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A measurement runs on this cluster, in topics of its own. */
interface MeasuredCluster extends AutoCloseable {
    FlotillaClient client();

    /** Makes a topic, and returns its name. */
    String newTopic(int partitionCount);

    /** Removes a topic once it is measured, so that it does not take part in the next measurement. */
    default void deleteTopic(String topic) {
        client().admin().deleteTopicNow(topic);
    }

    @Override
    void close() throws IOException;

    /** These options choose the cluster. */
    final class Choice {
        @Option(
                names = {"-b", "--bootstrap"},
                paramLabel = "HOST:PORT",
                description = "A cluster of three brokers or more, which is loaded in full; without it, three brokers"
                        + " are started on this machine.")
        private @Nullable String bootstrap;

        @Option(
                names = "--profile",
                paramLabel = "NAME",
                description =
                        "The same for a closed cluster: its brokers and a user that may manage, write and read the"
                                + " topics benchmark-*.")
        private @Nullable String profile;

        @Option(
                names = "--heap",
                paramLabel = "MIB",
                description = "Heap of each broker that is started; default ${DEFAULT-VALUE}.")
        private int heapMib = 768;

        /** Prints where the measurement runs. The caller closes the cluster. */
        MeasuredCluster open() throws IOException {
            if (profile != null) {
                if (bootstrap != null) {
                    throw new IllegalArgumentException(
                            "--profile " + profile + " names its brokers; leave out --bootstrap");
                }
                System.out.println("environment: the cluster of the profile " + profile);
                return new OfUser(FlotillaClient.connect(ClientSettings.profile(profile)));
            }
            if (bootstrap == null) {
                System.out.println(Environment.line());
                return BenchmarkCluster.start(heapMib);
            }
            System.out.println("environment: the cluster at " + bootstrap);
            return new OfUser(FlotillaClient.connect(bootstrap));
        }
    }

    /** The user runs this cluster, so a topic gets a name that none of theirs has. */
    record OfUser(FlotillaClient client) implements MeasuredCluster {
        @Override
        public String newTopic(int partitionCount) {
            String topic = "benchmark-" + UUID.randomUUID();
            client.admin().createTopic(NewTopic.of(topic, partitionCount, BenchmarkCluster.REPLICAS));
            return topic;
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
