package io.flotilla.client.parts;

import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A split value whose last part has not been read yet. It has a buffer if there is memory for it; otherwise it only
 * tracks its parts.
 */
final class IncompleteValue {
    final TopicPartition partition;
    final PartHeader header;
    final long firstOffset;

    /** The assembler's count of parts at this value's first part. */
    final long firstPartTick;

    /** Whether all its parts were seen without a buffer before, so that this is a reread. */
    final boolean isReread;

    /** The assembler's count of parts at this value's latest part. */
    long lastPartTick;

    long lastPartNanos;
    int nextIndex;
    boolean lacksPart;

    /** Whether its last part arrived while it had no buffer. */
    boolean needsRereading;

    private @Nullable Buffer buffer;

    private static final class Buffer {
        private final byte @Nullable [] key;
        private final List<RecordHeader> headers;
        private final ByteBuffer value;

        Buffer(LogRecord first, int valueBytes) {
            this.key = first.key();
            this.headers = first.headers().stream()
                    .filter(one -> !one.key().equals(PartHeader.KEY))
                    .toList();
            this.value = ByteBuffer.allocate(valueBytes);
        }
    }

    IncompleteValue(TopicPartition partition, PartHeader header, long firstOffset, long begunAt, boolean isReread) {
        this.partition = partition;
        this.header = header;
        this.firstOffset = firstOffset;
        this.firstPartTick = begunAt;
        this.isReread = isReread;
    }

    void allocate(LogRecord first) {
        buffer = new Buffer(first, header.valueBytes());
    }

    void release() {
        buffer = null;
    }

    boolean hasBuffer() {
        return buffer != null;
    }

    int bytesHeld() {
        return buffer == null ? 0 : header.valueBytes();
    }

    /** Appends the next part. Returns false if the part does not match the announced length. */
    boolean append(byte @Nullable [] part) {
        if (part == null || (buffer != null && part.length > buffer.value.remaining())) {
            return false;
        }
        if (buffer != null) {
            buffer.value.put(part);
        }
        nextIndex++;
        return true;
    }

    /** Returns the whole record, or null if the parts in the buffer are not what was sent. */
    @Nullable
    ConsumerRecord whole(LogRecord last) {
        Buffer full = Objects.requireNonNull(buffer);
        CRC32C crc = new CRC32C();
        crc.update(full.value.array());
        if (full.value.hasRemaining() || (int) crc.getValue() != header.crc()) {
            return null;
        }
        return new ConsumerRecord(
                partition,
                last.offset(),
                last.timestampMillis(),
                full.key,
                full.value.array(),
                full.headers,
                firstOffset);
    }
}
