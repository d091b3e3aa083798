package io.flotilla.raftlog.partition.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides which batches share a partition's next entry. A batch can be sent at once if no entry is in flight. Batches
 * that arrive meanwhile accumulate, since an entry costs much more than a byte; they are sent before the pending entry
 * completes only if they fill half an entry. Order is preserved.
 *
 * <p>Threading: guarded by the owner's lock.
 */
final class BatchQueue<T> {
    private final int entryBytesMax;
    private final int entryBatchesMax;
    private final int inFlightMax;
    private final ArrayDeque<Waiting<T>> waiting = new ArrayDeque<>();
    private int inFlight;
    private long pendingBytes;
    private long waitingBytes;

    /**
     * @param entryBytesMax the bytes of batches, including their overhead, that fit in an entry
     * @param entryBatchesMax the maximum number of batches in an entry
     * @param inFlightMax the maximum number of entries in flight
     */
    BatchQueue(int entryBytesMax, int entryBatchesMax, int inFlightMax) {
        this.entryBytesMax = entryBytesMax;
        this.entryBatchesMax = entryBatchesMax;
        this.inFlightMax = inFlightMax;
    }

    private record Waiting<T>(T batch, int bytes) {}

    /**
     * The batches of one entry.
     *
     * @param bytes returned to the queue by {@link #release}
     */
    record Entry<T>(List<T> batches, int bytes) {}

    /**
     * Adds a batch after all others.
     *
     * @param bytes with its overhead, at most {@code entryBytesMax}
     */
    void add(T batch, int bytes) {
        if (bytes > entryBytesMax) {
            throw new IllegalArgumentException("batch of " + bytes + " bytes, an entry holds " + entryBytesMax);
        }
        pendingBytes += bytes;
        waitingBytes += bytes;
        waiting.add(new Waiting<>(batch, bytes));
    }

    /** Removes the next entry and counts it as in flight. Returns empty if nothing is queued or enough is in flight. */
    Optional<Entry<T>> next() {
        boolean worthAnother = waitingBytes >= entryBytesMax / 2 || waiting.size() >= entryBatchesMax;
        if (waiting.isEmpty() || inFlight == inFlightMax || (inFlight > 0 && !worthAnother)) {
            return Optional.empty();
        }
        List<T> batches = new ArrayList<>();
        int bytes = 0;
        for (Waiting<T> first = waiting.peek();
                first != null && bytes + first.bytes() <= entryBytesMax && batches.size() < entryBatchesMax;
                first = waiting.peek()) {
            batches.add(first.batch());
            bytes += first.bytes();
            waiting.remove();
        }
        inFlight++;
        waitingBytes -= bytes;
        return Optional.of(new Entry<>(batches, bytes));
    }

    /** Records that an entry in flight has completed or failed. */
    void release(Entry<T> entry) {
        inFlight--;
        pendingBytes -= entry.bytes();
    }

    /** Removes all queued batches. */
    List<T> drain() {
        List<T> drained = new ArrayList<>(waiting.size());
        for (Waiting<T> given = waiting.poll(); given != null; given = waiting.poll()) {
            drained.add(given.batch());
            pendingBytes -= given.bytes();
        }
        waitingBytes = 0;
        return drained;
    }

    int waitingCount() {
        return waiting.size();
    }

    long waitingBytes() {
        return waitingBytes;
    }

    long pendingBytes() {
        return pendingBytes;
    }
}
