package io.flotilla.client.metrics;

/** The gauges of a producer, which may be read at any time. */
public interface ProducerState {
    /** Returns the bytes of unacknowledged records. */
    long bufferBytesUsed();

    /** Returns the limit for the bytes of unacknowledged records. */
    long bufferBytesMax();

    /** Returns the number of batches that were sent and have neither been acknowledged nor failed. */
    int batchesInFlight();
}
