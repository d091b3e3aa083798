package io.flotilla.client.metrics;

/** Receives the events of one consumer. Methods that are not overridden do nothing. */
public interface ConsumerMetrics {
    /** Collects no metrics. */
    ConsumerMetrics NONE = new ConsumerMetrics() {};

    /**
     * Batches arrived from a broker.
     *
     * @param bytes their compressed size
     */
    default void received(int bytes) {}

    /** A poll returned this many records. */
    default void returned(int records) {}

    /**
     * A poll began.
     *
     * @param nanos the time since the previous poll returned, which is the application's processing time
     */
    default void polledAfter(long nanos) {}

    /** The consumer's assignment changed. */
    default void rebalanced() {}

    /** An offset commit succeeded. */
    default void committed(long nanos) {}

    /** An offset commit failed. */
    default void commitFailed() {}

    /** A large value was skipped, because some of its parts never arrived. */
    default void valueLeftOut() {}

    /** The consumer was closed. */
    default void closed() {}
}
