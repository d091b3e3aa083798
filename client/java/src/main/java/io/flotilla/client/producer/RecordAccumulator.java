package io.flotilla.client.producer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.ProducerSettings;
import io.flotilla.client.RecordMetadata;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.protocol.record.RecordHeader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects one partition's records into batches that have no sequence number yet. A batch is ready when it is full, has
 * lingered, or is flushed.
 *
 * <p>Threading: thread-safe. Time is passed in.
 */
final class RecordAccumulator {
    /** The maximum size of a record's length, attributes, deltas and counts, without its key, value and headers. */
    private static final int RECORD_OVERHEAD_BYTES_MAX = 40;

    private static final int HEADER_OVERHEAD_BYTES_MAX = 10;
    private static final int UTF8_BYTES_MAX = 3;

    private final ProducerSettings settings;
    private final BatchLimit limit;
    private final Consumer<ProducerBatch> onBatchCreated;
    private final Supplier<CompletableFuture<RecordMetadata>> promises;

    @GuardedBy("this")
    private final ArrayDeque<ProducerBatch> batches = new ArrayDeque<>();

    /** The number of batches at the front that were flushed, and so take no more records. */
    @GuardedBy("this")
    private int flushed;

    @GuardedBy("this")
    private boolean lastLingers;

    @GuardedBy("this")
    private boolean closed;

    @GuardedBy("this")
    private boolean retired;

    /**
     * @param onBatchCreated is called for each new batch before its first record's future is returned
     * @param promises creates the future of each record
     */
    RecordAccumulator(
            ProducerSettings settings,
            BatchLimit limit,
            Consumer<ProducerBatch> onBatchCreated,
            Supplier<CompletableFuture<RecordMetadata>> promises) {
        this.promises = promises;
        this.settings = settings;
        this.limit = limit;
        this.onBatchCreated = onBatchCreated;
    }

    /**
     * The result of adding a record.
     *
     * @param wakeSender whether a batch was created or became full, so that the sender must check again
     */
    record Added(CompletableFuture<RecordMetadata> future, boolean wakeSender) {}

    /**
     * @param bytesOfBudget the buffer space that was acquired for the record
     * @return null if this accumulator was retired, so that the record belongs in its successor
     * @throws Refused RECORD_TOO_LARGE if the record exceeds the topic's limit
     * @throws IllegalStateException if the producer is closed
     */
    synchronized @Nullable Added add(ProducerRecord record, long timestampMillis, long bytesOfBudget, long nowNanos) {
        if (closed) {
            throw new IllegalStateException("the producer is closed");
        }
        if (retired) {
            return null;
        }
        ProducerBatch last = batches.size() > flushed ? batches.peekLast() : null;
        if (last != null && last.estimatedBytes() < settings.batchBytes()) {
            CompletableFuture<RecordMetadata> future = last.tryAppend(record, timestampMillis, bytesOfBudget);
            if (future != null) {
                return new Added(future, last.estimatedBytes() >= settings.batchBytes());
            }
        }
        ProducerBatch fresh = new ProducerBatch(settings.compression(), batchBytesFor(record), nowNanos, promises);
        // An empty batch either accepts the record or throws.
        CompletableFuture<RecordMetadata> future =
                Objects.requireNonNull(fresh.tryAppend(record, timestampMillis, bytesOfBudget));
        onBatchCreated.accept(fresh);
        batches.add(fresh);
        lastLingers = true;
        return new Added(future, true);
    }

    /** Returns the partition's batch size limit. */
    BatchLimit limit() {
        return limit;
    }

    /** Returns the configured batch size, or the topic's limit for a record that is larger than that. */
    private int batchBytesFor(ProducerRecord record) {
        int usual = Math.min(settings.batchBytes(), limit.batchBytesMax());
        return sizeOf(record) + RecordBatch.HEADER_BYTES > usual ? limit.recordBytesMax() : usual;
    }

    /** Upper bound of a record's encoded size in bytes. */
    static int sizeOf(ProducerRecord record) {
        return sizeOf(record.key(), record.value(), record.headers());
    }

    /** Upper bound of a record's encoded size in bytes. */
    static int sizeOf(byte @Nullable [] key, byte @Nullable [] value, List<RecordHeader> headers) {
        long size = RECORD_OVERHEAD_BYTES_MAX + lengthOf(key) + lengthOf(value);
        for (RecordHeader header : headers) {
            size += HEADER_OVERHEAD_BYTES_MAX
                    + (long) header.key().length() * UTF8_BYTES_MAX
                    + lengthOf(header.value());
        }
        return (int) Math.min(size, Integer.MAX_VALUE / 2);
    }

    private static long lengthOf(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /** Removes the first batch if it is ready. */
    synchronized Optional<ProducerBatch> pollReady(long nowNanos) {
        ProducerBatch first = batches.peekFirst();
        if (first == null || readyAt(first) - nowNanos > 0) {
            return Optional.empty();
        }
        batches.removeFirst();
        flushed = Math.max(0, flushed - 1);
        return Optional.of(first);
    }

    /** Returns the {@link System#nanoTime} at which the first batch is ready; empty if there is none. */
    synchronized Optional<Long> nextReadyNanos() {
        return Optional.ofNullable(batches.peekFirst()).map(this::readyAt);
    }

    /** Returns when the first batch was created; empty if there is none. */
    synchronized Optional<Long> oldestNanos() {
        return Optional.ofNullable(batches.peekFirst()).map(ProducerBatch::createdNanos);
    }

    @GuardedBy("this")
    private long readyAt(ProducerBatch first) {
        boolean waitsForNothing =
                batches.size() > 1 || !lastLingers || closed || first.estimatedBytes() >= settings.batchBytes();
        return waitsForNothing
                ? first.createdNanos()
                : first.createdNanos() + settings.linger().toNanos();
    }

    /** Makes all current batches ready, and returns whether the first one may not have been. The last one takes records until it is sent. */
    synchronized boolean stopLingering() {
        boolean lingered = batches.size() == 1 && lastLingers;
        lastLingers = false;
        return lingered;
    }

    /** As {@link #stopLingering}, but later records go into a new batch. */
    synchronized boolean flush() {
        flushed = batches.size();
        return stopLingering();
    }

    /** Removes the first batch if it was created at or before {@code latestNanos}. */
    synchronized Optional<ProducerBatch> pollOlderThan(long latestNanos) {
        ProducerBatch first = batches.peekFirst();
        if (first == null || first.createdNanos() - latestNanos > 0) {
            return Optional.empty();
        }
        batches.removeFirst();
        flushed = Math.max(0, flushed - 1);
        return Optional.of(first);
    }

    /** Removes all batches. */
    synchronized List<ProducerBatch> drain() {
        List<ProducerBatch> all = new ArrayList<>(batches);
        batches.clear();
        flushed = 0;
        return all;
    }

    /** Stops accepting records if it is empty, and returns whether it was. */
    synchronized boolean retire() {
        retired = batches.isEmpty();
        return retired;
    }

    /** Stops accepting records. */
    synchronized void close() {
        closed = true;
    }

    synchronized boolean isEmpty() {
        return batches.isEmpty();
    }
}
