package io.flotilla.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * An idempotent producer: it appends records in batches, and each record is stored once however often it is resent.
 *
 * <p><b>Ordering:</b> records that one thread sends to one partition are stored in that order, across retries and
 * leader changes. A failed record does not block later ones.
 *
 * <p><b>Retries:</b> a batch is resent with the same bytes and sequence number until it is acknowledged, is permanently
 * rejected, or {@link ProducerSettings#deliveryTimeout()} expires.
 *
 * <p><b>Large values:</b> if {@link ProducerSettings#largeValueBytesMax()} is set, a record that exceeds its topic's
 * limit is split into parts. It gets the offset of the last part, and fails if any part fails.
 *
 * <p><b>Recreated topics:</b> if a topic is deleted and recreated, unacknowledged records are sent to the new topic,
 * once each, and keep the partition number that was chosen for them.
 *
 * <p><b>Errors</b> complete the future with a {@code LogException}. Its detail {@code outcome} is {@code not_appended}
 * if the record is certainly not stored, or {@code unknown} if an attempt got no response, so that it may be stored.
 * The codes are TIMEOUT (the delivery timeout expired, or the buffer stayed full), UNKNOWN_TOPIC, UNKNOWN_PARTITION,
 * RECORD_TOO_LARGE, INVALID_RECORD, CORRUPT_BATCH, UNSUPPORTED_COMPRESSION, OUT_OF_ORDER_SEQUENCE and UNKNOWN_PRODUCER
 * (both only if a partition lost the producer's state), and BROKER_NOT_AVAILABLE (the producer was closed).
 *
 * <p><b>Threading:</b> thread-safe. Futures complete on the producer's sender thread, so their callbacks must be quick
 * or run on an executor. On that thread, {@link #flush()}, {@link #close()} and {@code join()} on another record's
 * future throw {@link IllegalStateException}, because they would deadlock, and {@code send} does not wait for buffer
 * space.
 *
 * <p><b>JVM shutdown:</b> a shutdown hook waits up to five seconds for the remaining records of a producer that was not
 * closed, and reports how many may be lost.
 */
public interface Producer extends AutoCloseable {
    /**
     * Adds a record to its partition's batch.
     *
     * <p>Blocks while the topic's metadata is being fetched or the buffer is full (backpressure), for at most
     * {@link ProducerSettings#blockTimeout()}. After that, the future fails with TIMEOUT and the record is not
     * appended.
     *
     * @throws IllegalStateException if the producer is closed
     */
    CompletableFuture<RecordMetadata> send(ProducerRecord record);

    /**
     * Sends all buffered records without lingering, and blocks until each record sent before this call is acknowledged
     * or has failed. That takes at most about the delivery timeout.
     *
     * @throws java.util.concurrent.CancellationException if the thread is interrupted; its interrupt flag stays set
     * @throws IllegalStateException if called by a callback of this producer
     */
    void flush();

    /** Like {@link #close(Duration)}, with the delivery timeout. */
    @Override
    void close();

    /**
     * Stops accepting records and waits for the outstanding ones. Records that remain after the timeout fail with
     * BROKER_NOT_AVAILABLE. It may be called more than once.
     *
     * @throws IllegalStateException if called by a callback of this producer, unless {@code timeout} is zero
     */
    void close(Duration timeout);
}
