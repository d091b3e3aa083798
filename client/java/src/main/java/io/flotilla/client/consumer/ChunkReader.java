package io.flotilla.client.consumer;

import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.parts.PartAssembler;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Decodes a chunk, one batch at a time, from exactly the requested offset.
 *
 * <p>Threading: confined to one thread.
 */
final class ChunkReader {
    private final TopicPartition partition;
    private final Iterator<RecordBatch> batches;
    private final long endOffset;
    private final long returnFrom;
    private final boolean checkCrc;
    private final PartAssembler parts;
    private Iterator<LogRecord> records = Collections.emptyIterator();
    private long position;
    private Optional<Position.AtRecord> rewind = Optional.empty();

    /**
     * @param chunk whole batches; the first may begin below {@code startOffset}
     * @param startOffset earlier records are skipped
     * @param endOffset the next offset to read after the chunk
     * @param returnFrom records that end before this offset have already been returned
     * @param parts reassembles split values
     */
    ChunkReader(
            TopicPartition partition,
            ByteBuffer chunk,
            long startOffset,
            long endOffset,
            long returnFrom,
            boolean checkCrc,
            PartAssembler parts) {
        this.partition = partition;
        this.batches = RecordBatch.in(chunk).iterator();
        this.position = startOffset;
        this.endOffset = endOffset;
        this.returnFrom = returnFrom;
        this.checkCrc = checkCrc;
        this.parts = parts;
    }

    /**
     * Adds the next records until the list has {@code sizeMax}, the chunk is at its end, or a {@link #rewind} is due.
     *
     * @return whether nothing more is to be read from the chunk
     * @throws io.flotilla.protocol.error.Refused CORRUPT_BATCH, or as {@link PartAssembler#take}; what was added before is
     *     valid
     */
    boolean readInto(List<ConsumerRecord> target, int sizeMax) {
        long nowNanos = System.nanoTime();
        while (target.size() < sizeMax) {
            if (records.hasNext()) {
                take(records.next(), target, nowNanos);
                if (rewind.isPresent()) {
                    return true;
                }
            } else if (batches.hasNext()) {
                open(batches.next());
            } else {
                position = Math.max(position, endOffset);
                return true;
            }
        }
        return false;
    }

    private void open(RecordBatch batch) {
        if (batch.isControl() || batch.lastOffset() < position) {
            return;
        }
        if (checkCrc) {
            batch.checkCrc();
        }
        records = batch.records().iterator();
    }

    private void take(LogRecord record, List<ConsumerRecord> target, long nowNanos) {
        if (record.offset() >= position && record.offset() < endOffset) {
            position = record.offset();
            ConsumerRecord whole = parts.take(partition, record, returnFrom, nowNanos);
            if (whole != null) {
                target.add(whole);
            } else {
                rewind = parts.takeRewind();
            }
            position = record.offset() + 1;
        }
    }

    /** Returns where the partition must be read again, for a large value that did not fit in memory. */
    Optional<Position.AtRecord> rewind() {
        return rewind;
    }

    /** Returns the offset of the next record. */
    long position() {
        return position;
    }
}
