package io.flotilla.raftlog.partition.entry;

import io.flotilla.protocol.record.MirrorBatchBuilder;
import io.flotilla.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.stream.LongStream;

/**
 * The Raft entry that makes a log start and end at an offset after its end, if it ends at the expected offset. Its body is the two
 * offsets (int64 each) and their CRC-32C. Its result is that of an append.
 *
 * <p>The segments have a batch for every offset, so the skipped ones get batches without records, which are deleted with the
 * rest of the log.
 */
public record SkipOffsets(long proposedAtMillis, long expectedEndOffset, long offset) implements PartitionEntry {
    /** The batches that cover this many offsets take 8 MB. */
    public static final long OFFSETS_MAX = 1L << 48;

    public SkipOffsets {
        if (expectedEndOffset < 0 || offset <= expectedEndOffset || offset - expectedEndOffset > OFFSETS_MAX) {
            throw new IllegalArgumentException("cannot skip from offset " + expectedEndOffset + " to " + offset);
        }
    }

    /** Returns the batches that cover the skipped offsets. */
    public Iterable<RecordBatch> gaps(int leaderEpoch) {
        int step = MirrorBatchBuilder.BATCH_OFFSETS_MAX;
        return () -> LongStream.rangeClosed(0, (offset - expectedEndOffset - 1) / step)
                .mapToObj(number -> MirrorBatchBuilder.gap(expectedEndOffset + number * step, offset, leaderEpoch))
                .iterator();
    }

    ByteBuffer fields() {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(0, expectedEndOffset).putLong(Long.BYTES, offset);
    }

    static SkipOffsets decode(EntryHeader header, ByteBuffer fields) {
        return new SkipOffsets(header.proposedAtMillis(), fields.getLong(), fields.getLong());
    }

    @Override
    public <R> R match(Cases<R> cases) throws IOException {
        return cases.skipOffsets(this);
    }
}
