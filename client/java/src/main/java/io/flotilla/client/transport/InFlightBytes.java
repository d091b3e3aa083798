package io.flotilla.client.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;

/**
 * Counts the bytes that a lane has in flight. Beyond the limit, the broker would apply backpressure to all lanes of the
 * stream.
 *
 * <p>Threading: thread-safe.
 */
final class InFlightBytes {
    /** The maximum size of a message without its batch. */
    private static final int MESSAGE_OVERHEAD_BYTES_MAX = 32;

    /** The sizes of the batches, in the order of their responses. */
    @GuardedBy("this")
    private final ArrayDeque<Long> batches = new ArrayDeque<>();

    @GuardedBy("this")
    private long bytes;

    @GuardedBy("this")
    private long bytesMax;

    synchronized void limit(long newBytesMax) {
        bytesMax = newBytesMax;
    }

    /**
     * Returns whether a batch may be sent now. A batch that exceeds the limit by itself may be sent if nothing else is
     * in flight.
     */
    synchronized boolean hasCapacityFor(int batchBytes) {
        return batches.isEmpty() || bytes + batchBytes + MESSAGE_OVERHEAD_BYTES_MAX < bytesMax;
    }

    synchronized void sent(int batchBytes) {
        long size = (long) batchBytes + MESSAGE_OVERHEAD_BYTES_MAX;
        batches.add(size);
        bytes += size;
    }

    /** Records the response to the oldest batch. */
    synchronized void completed() {
        Long size = batches.poll();
        bytes -= size == null ? 0 : size;
    }
}
