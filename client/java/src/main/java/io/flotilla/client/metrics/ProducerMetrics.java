package io.flotilla.client.metrics;

/** Receives the events of one producer. Methods that are not overridden do nothing. */
public interface ProducerMetrics {
    /** Collects no metrics. */
    ProducerMetrics NONE = new ProducerMetrics() {};

    /**
     * A batch was sent for the first time.
     *
     * @param bytes its compressed size
     */
    default void batchSent(int records, int bytes) {}

    /** A batch was resent. */
    default void batchSentAgain() {}

    /**
     * A batch was acknowledged.
     *
     * @param nanos the time since it was last sent
     */
    default void acknowledged(int records, long nanos) {}

    /** This many records failed, for any reason. */
    default void failed(int records) {}

    /** The producer was closed. */
    default void closed() {}
}
