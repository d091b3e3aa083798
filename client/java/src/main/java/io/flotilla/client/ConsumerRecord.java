package io.flotilla.client;

import io.flotilla.protocol.record.RecordHeader;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A committed record. Records are equal by content. The arrays belong to the application and are not copied.
 *
 * @param offset its offset in its partition
 * @param timestampMillis milliseconds since the epoch
 * @param key null if the producer set none
 * @param value null if the producer set none
 * @param headers in the producer's order
 * @param startOffset the offset from which to read it again; see {@link Position#again}. It equals {@code offset},
 *     unless the value was split into several records, in which case {@code offset} is that of the last part
 */
@SuppressWarnings("ArrayRecordComponent") // equality by content is defined below; copies would slow the hot path
public record ConsumerRecord(
        TopicPartition partition,
        long offset,
        long timestampMillis,
        byte @Nullable [] key,
        byte @Nullable [] value,
        List<RecordHeader> headers,
        long startOffset) {
    /** Creates a record whose value was not split. */
    public ConsumerRecord(
            TopicPartition partition,
            long offset,
            long timestampMillis,
            byte @Nullable [] key,
            byte @Nullable [] value,
            List<RecordHeader> headers) {
        this(partition, offset, timestampMillis, key, value, headers, offset);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ConsumerRecord that
                && offset == that.offset
                && startOffset == that.startOffset
                && timestampMillis == that.timestampMillis
                && partition.equals(that.partition)
                && Arrays.equals(key, that.key)
                && Arrays.equals(value, that.value)
                && headers.equals(that.headers);
    }

    @Override
    public int hashCode() {
        return Objects.hash(partition, offset);
    }

    /** Shows sizes instead of contents, which may be confidential. */
    @Override
    public String toString() {
        return "ConsumerRecord[" + partition + "@" + offset + ", timestampMillis=" + timestampMillis + ", keyBytes="
                + (key == null ? -1 : key.length) + ", valueBytes=" + (value == null ? -1 : value.length) + ", headers="
                + headers + "]";
    }
}
