package io.flotilla.cluster;

import java.time.Duration;
import java.util.List;

/** Broker processes on this machine that serve Kafka clients, from either Flotilla or Apache Kafka. */
public interface Brokers {
    List<Integer> brokerIds();

    String bootstrapServers();

    long pid(int id);

    /** Kills a broker, and waits until it is gone. */
    void kill9(int id);

    /** Starts a broker that is not running, without waiting for it. */
    void launch(int id);

    /** Waits two minutes, which is enough unless the broker has thousands of replicas. */
    default void awaitReady(int id) {
        awaitReady(id, Duration.ofMinutes(2));
    }

    void awaitReady(int id, Duration timeout);
}
