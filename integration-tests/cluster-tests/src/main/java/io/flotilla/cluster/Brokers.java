package io.flotilla.cluster;

import java.time.Duration;
import java.util.List;

/** Broker processes on this machine that serve Kafka clients, from either Flotilla or Apache Kafka. */
public interface Brokers {
    /** Long enough for a start, unless the broker has thousands of replicas. */
    Duration READY_TIMEOUT = Duration.ofMinutes(2);

    List<Integer> brokerIds();

    String bootstrapServers();

    long pid(int id);

    /** Kills a broker, and waits until it is gone. */
    void kill9(int id);

    /** Starts a broker that is not running, without waiting for it. */
    void launch(int id);

    void awaitReady(int id);

    /** The default implementation keeps the timeout of {@link #awaitReady(int)}. */
    default void awaitReady(int id, Duration timeout) {
        awaitReady(id);
    }
}
