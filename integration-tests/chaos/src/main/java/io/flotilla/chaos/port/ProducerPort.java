package io.flotilla.chaos.port;

import io.flotilla.chaos.history.PartitionName;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Appends records. */
public interface ProducerPort extends AutoCloseable {
    /** The header that identifies a tombstone, which has no value that could. */
    String TOMBSTONE_HEADER = "chaos.tombstone";

    /**
     * Sends a record to a partition; may block for some seconds while the cluster cannot take it.
     *
     * @return the record's offset; it always completes normally, on a thread that must not be blocked
     */
    CompletableFuture<CallResult<Long>> send(PartitionName partition, byte[] key, byte[] value);

    /** Sends a record with a null value and with {@code id} in the header {@link #TOMBSTONE_HEADER}, like {@link #send}. */
    CompletableFuture<CallResult<Long>> sendTombstone(PartitionName partition, byte[] key, byte[] id);

    /** Whether a record that is sent again is stored once. */
    boolean isIdempotent();

    /** Waits at most this long for what was sent, and gives up the rest as unknown. */
    void close(Duration timeout);

    @Override
    default void close() {
        close(Duration.ZERO);
    }
}
