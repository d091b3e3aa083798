package io.flotilla.client.parts;

import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.LogRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reassembles the split values in one consumer's partitions. A value is returned with its last part, and parts of other
 * values may be interleaved. A value that can never be completed is skipped: if no part has arrived for a long time, or
 * if its first part is before the start of the read.
 *
 * <p>A value that does not fit in memory next to the others is tracked without a buffer. If its last part arrives, the
 * partition is {@linkplain #takeRewind rewound} to its first part, and during that reread the value may evict the
 * buffers of others.
 *
 * <p>Pure: time is passed in. Confined to the thread that is using the consumer.
 */
public final class PartAssembler {
    /** The maximum number of incomplete values, with or without a buffer. Beyond it, the stalest one is skipped. */
    static final int VALUES_MAX = 10_000;

    private final long bytesMax;
    private final long timeoutNanos;
    private final SkipListener skipListener;
    private final IncompleteValues incomplete;

    /** The number of automatic position resets of each partition, as last seen. */
    private final Map<TopicPartition, Integer> resetCounts = new HashMap<>();

    /** Orders events without a clock, which would also count the time between two polls. */
    private long partsTaken;

    private Optional<Position.AtRecord> rewind = Optional.empty();

    /** Is notified of skipped values. */
    @FunctionalInterface
    public interface SkipListener {
        /** @param offset the offset of the value's first part, or of its last one if the first was never seen */
        void valueSkipped(TopicPartition partition, long offset, String why);
    }

    /**
     * @param bytesMax the memory limit for incomplete values, across all partitions
     * @param timeoutNanos how long a value may go without a new part, while its partition is read to the end, before it
     *     is skipped
     */
    public PartAssembler(long bytesMax, long timeoutNanos, SkipListener skipListener) {
        this.bytesMax = bytesMax;
        this.timeoutNanos = timeoutNanos;
        this.skipListener = skipListener;
        this.incomplete = new IncompleteValues(bytesMax);
    }

    /**
     * Records the reset count of the partition's next records. If it has changed, the position was reset, and the
     * partition's incomplete values can never be completed.
     */
    public void follow(TopicPartition partition, int resetCount) {
        Integer before = resetCounts.put(partition, resetCount);
        if (before != null && before != resetCount) {
            incomplete
                    .of(partition)
                    .forEach(value -> discard(value, "its remaining parts were missing when it was read"));
        }
    }

    /**
     * Takes the next record of a partition. The caller checks {@link #takeRewind} before it passes another one.
     *
     * @param returnFrom records and values that end before this offset have already been returned
     * @return a record to return: this one if it is not a part, the whole one if this is its last part, else null
     * @throws Refused RECORD_TOO_LARGE if it begins a value that exceeds this consumer's memory limit; CORRUPT_BATCH if
     *     a value is not what its producer sent; UNSUPPORTED_VERSION
     */
    public @Nullable ConsumerRecord take(TopicPartition partition, LogRecord record, long returnFrom, long nowNanos) {
        PartHeader header = record.headers().isEmpty()
                ? null
                : PartHeader.in(record.headers()).orElse(null);
        if (header == null) {
            return record.offset() < returnFrom ? null : plain(partition, record);
        }
        partsTaken++;
        IncompleteValue value =
                header.index() == 0 ? begin(partition, record, header) : incomplete.find(partition, header.series());
        if (header.isLast() && record.offset() < returnFrom) {
            if (value != null) {
                incomplete.remove(value);
            }
        } else if (value == null) {
            if (header.isLast()) {
                skipListener.valueSkipped(partition, record.offset(), "its first part was not read");
            }
        } else if (value.needsRereading) {
            if (header.isLast()) {
                discard(value, "its first part was deleted before it was read again");
            }
        } else if (header.index() >= value.nextIndex) { // otherwise it is being read again after a seek back
            append(value, record, header, nowNanos);
            return header.isLast() ? end(value, record) : null;
        }
        return null;
    }

    /** Returns, once, where the partition of the last record has to be read again for a value that had no buffer. */
    public Optional<Position.AtRecord> takeRewind() {
        Optional<Position.AtRecord> due = rewind;
        rewind = Optional.empty();
        return due;
    }

    /**
     * Returns where to read in order to return a record again. After a rewind the record may lie ahead, and going there directly
     * would skip parts of incomplete values.
     *
     * @param position gives the offset of the partition's next record to be taken
     */
    public Position.AtRecord withoutSkipping(
            TopicPartition partition, Position.AtRecord target, LongSupplier position) {
        return incomplete.of(partition).isEmpty()
                ? target
                : new Position.AtRecord(Math.min(target.readFrom(), position.getAsLong()), target.returnFrom());
    }

    private static ConsumerRecord plain(TopicPartition partition, LogRecord record) {
        return new ConsumerRecord(
                partition, record.offset(), record.timestampMillis(), record.key(), record.value(), record.headers());
    }

    private IncompleteValue begin(TopicPartition partition, LogRecord record, PartHeader header) {
        IncompleteValue before = incomplete.find(partition, header.series());
        if (before != null) {
            incomplete.remove(before);
        }
        if (header.valueBytes() > bytesMax) {
            throw new Refused(
                    ErrorCode.RECORD_TOO_LARGE,
                    "a value of " + header.valueBytes() + " bytes is larger than this consumer's largeValueBytesMax "
                            + bytesMax + "; raise that, or seek past offset " + record.offset());
        }
        boolean isReread = before != null && before.needsRereading;
        if (before != null && isReread) {
            // Two rereads would evict each other forever. One that got no part during this value's whole previous read
            // is stalled, for example on a paused partition, and must not block the others.
            incomplete.evictFor(
                    header.valueBytes(), other -> !other.isReread || other.lastPartTick < before.firstPartTick);
        }
        if (incomplete.size() >= VALUES_MAX) {
            discard(incomplete.stalest(), VALUES_MAX + " later values are not complete either");
        }
        IncompleteValue value = new IncompleteValue(partition, header, record.offset(), partsTaken, isReread);
        incomplete.add(value, record);
        return value;
    }

    private void append(IncompleteValue value, LogRecord record, PartHeader header, long nowNanos) {
        value.lacksPart |= header.index() > value.nextIndex; // a part failed in the producer, and so did the value
        if (value.lacksPart) {
            return;
        }
        if (!header.isSameValue(value.header) || !value.append(record.value())) {
            incomplete.remove(value);
            throw damaged(value, "part " + header.index() + " at offset " + record.offset() + " does not fit");
        }
        value.lastPartNanos = nowNanos;
        value.lastPartTick = partsTaken;
        incomplete.touch(value);
    }

    private @Nullable ConsumerRecord end(IncompleteValue value, LogRecord last) {
        if (value.lacksPart) {
            discard(value, "a part of it was never sent");
            return null;
        }
        if (!value.hasBuffer()) {
            value.needsRereading = true;
            rewind = Optional.of(new Position.AtRecord(value.firstOffset, last.offset()));
            return null;
        }
        incomplete.remove(value);
        ConsumerRecord whole = value.whole(last);
        if (whole == null) {
            throw damaged(value, "its checksum or length does not match");
        }
        return whole;
    }

    private static Refused damaged(IncompleteValue value, String how) {
        return new Refused(
                ErrorCode.CORRUPT_BATCH,
                "the value in parts from offset " + value.firstOffset + " is not what was sent: " + how);
    }

    private void discard(IncompleteValue value, String why) {
        incomplete.remove(value);
        skipListener.valueSkipped(value.partition, value.firstOffset, why);
    }

    /** Returns the first offset of the partition's incomplete values; empty if there are none. */
    public OptionalLong firstOffset(TopicPartition partition) {
        return incomplete.of(partition).stream()
                .mapToLong(value -> value.firstOffset)
                .min();
    }

    /**
     * Skips the values that have timed out.
     *
     * @param readToItsEnd whether a partition's position has reached a recently reported high watermark
     */
    public void expire(long nowNanos, Predicate<TopicPartition> readToItsEnd) {
        for (TopicPartition partition : incomplete.partitions()) {
            if (readToItsEnd.test(partition)) {
                incomplete.of(partition).stream()
                        .filter(value -> nowNanos - value.lastPartNanos >= timeoutNanos)
                        .forEach(value -> discard(
                                value,
                                "no part came for " + timeoutNanos / 1_000_000 + " ms, its producer has failed"));
            }
        }
    }

    /** Drops a partition's incomplete values after a seek. */
    public void forget(TopicPartition partition) {
        incomplete.of(partition).forEach(incomplete::remove);
    }

    /** Drops the state of all other partitions. */
    public void retain(Set<TopicPartition> partitions) {
        resetCounts.keySet().retainAll(partitions);
        incomplete.partitions().stream()
                .filter(partition -> !partitions.contains(partition))
                .forEach(this::forget);
    }

    /** Returns the bytes that incomplete values hold. */
    long bytesHeld() {
        return incomplete.bytesHeld();
    }
}
