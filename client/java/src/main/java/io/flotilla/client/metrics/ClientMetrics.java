package io.flotilla.client.metrics;

/**
 * Receives a client's metrics; set it in {@link io.flotilla.client.ClientSettings#metrics()}. Implementations must be
 * quick and must not throw, because an exception breaks the client.
 *
 * <p>Threading: all methods of this interface, and of the objects that it returns, may be called concurrently by any
 * thread.
 */
public interface ClientMetrics {
    /** Collects no metrics. */
    ClientMetrics NONE = new ClientMetrics() {};

    /**
     * Called when a producer is created.
     *
     * @param state may be queried until {@link ProducerMetrics#closed()}
     */
    default ProducerMetrics producer(ProducerState state) {
        return ProducerMetrics.NONE;
    }

    /**
     * Called when a consumer is created.
     *
     * @param group its group; empty for a consumer with a manual assignment
     * @param state may be queried until {@link ConsumerMetrics#closed()}
     */
    default ConsumerMetrics consumer(String group, ConsumerState state) {
        return ConsumerMetrics.NONE;
    }
}
