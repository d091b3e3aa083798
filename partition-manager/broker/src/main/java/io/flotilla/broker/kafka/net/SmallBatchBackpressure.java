package io.flotilla.broker.kafka.net;

import java.util.function.IntConsumer;

/**
 * Slows down the requests of a producer that sends many small batches in each, so that its batches grow.
 *
 * <p>Kafka's Java producer takes a whole buffer for each batch, and has 2,048 of them. If five requests with hundreds of
 * batches are in flight to each broker, none is left in which records could accumulate, and a batch has about one
 * record. Kafka avoids that by reading one request at a time through a small socket buffer, and so does this.
 *
 * <p>Threading: one thread at a time calls {@link #onProduce}; any may call {@link #isActive}.
 */
final class SmallBatchBackpressure {
    static final int SMALL_RECEIVE_BUFFER_BYTES = 64 << 10;

    /** The kernel does not tune a buffer again once its size has been set, but it caps this value. */
    static final int LARGE_RECEIVE_BUFFER_BYTES = 4 << 20;

    private static final int SMALL_BATCH_BYTES = 8 << 10;
    private static final int BATCHES_TO_BEGIN = 64;

    /** Lower, because the request after a long one has only the batches that were started meanwhile. */
    private static final int BATCHES_TO_CONTINUE = 8;

    private final IntConsumer receiveBuffer;
    private volatile boolean active;

    /** @param receiveBuffer sets the size of the socket's receive buffer, in bytes */
    SmallBatchBackpressure(IntConsumer receiveBuffer) {
        this.receiveBuffer = receiveBuffer;
    }

    void onProduce(int batches, int requestBytes) {
        boolean wanted = batches >= (active ? BATCHES_TO_CONTINUE : BATCHES_TO_BEGIN)
                && requestBytes / batches < SMALL_BATCH_BYTES;
        if (wanted != active) {
            active = wanted;
            receiveBuffer.accept(wanted ? SMALL_RECEIVE_BUFFER_BYTES : LARGE_RECEIVE_BUFFER_BYTES);
        }
    }

    /** Returns whether the connection may have only one request without a response. */
    boolean isActive() {
        return active;
    }
}
