package io.flotilla.console.records;

import io.flotilla.client.ConsumerRecord;
import io.flotilla.protocol.record.RecordHeader;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The time and the bytes that one request of a search may use. Not thread-safe. */
final class SearchBudget {
    static final Duration TIME_MAX = Duration.ofSeconds(2);
    static final long BYTES_MAX = 64L << 20;

    private final LongSupplier nanos;
    private final long startNanos;
    private long bytes;

    SearchBudget(LongSupplier nanos) {
        this.nanos = nanos;
        this.startNanos = nanos.getAsLong();
    }

    void count(ConsumerRecord record) {

        bytes += sizeOf(record.key()) + sizeOf(record.value());
        for (RecordHeader header : record.headers()) {
            bytes += header.key().length() + sizeOf(header.value());
        }
    }

    private static long sizeOf(byte @Nullable [] field) {
        return field == null ? 0 : field.length;
    }

    /** Returns the share that is used, 1 or more when nothing is left. */
    double used() {
        return Math.max((double) bytes / BYTES_MAX, (double) (nanos.getAsLong() - startNanos) / TIME_MAX.toNanos());
    }

    /** Returns whether it has used twice its time, so that even the work on one poll's records must end. */
    boolean isLongOverdue() {
        return nanos.getAsLong() - startNanos > 2 * TIME_MAX.toNanos();
    }

    long bytes() {
        return bytes;
    }
}
