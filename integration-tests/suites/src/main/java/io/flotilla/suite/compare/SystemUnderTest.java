package io.flotilla.suite.compare;

import io.flotilla.client.FlotillaClient;
import io.flotilla.cluster.Brokers;
import io.flotilla.suite.benchmark.ResourceUsage;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * One of the systems in the comparison.
 *
 * @param topicSettings the settings with which its topics are created
 * @param sdk if present, it replaces Kafka's producer, and the system takes part only in the write loads
 */
record SystemUnderTest(String name, Brokers brokers, Map<String, String> topicSettings, Optional<FlotillaClient> sdk) {
    static SystemUnderTest of(String name, Brokers brokers) {
        return new SystemUnderTest(name, brokers, Map.of(), Optional.empty());
    }

    /** Returns whether this is a cluster with default topics and Kafka's clients, rather than a variant of one. */
    boolean isPlain() {
        return topicSettings.isEmpty() && sdk.isEmpty();
    }

    String servers() {
        return brokers.bootstrapServers();
    }

    ResourceUsage usage() throws IOException {
        return ResourceUsage.of(brokers);
    }
}
