package io.flotilla.raftlog.partition.entry;

import io.flotilla.protocol.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The {@link BatchPart}s that a partition has applied while the last part is still missing. Checkpoints include them.
 *
 * <p>Threading: guarded by the owner's lock.
 */
public final class PartialBatch {
    public static final ByteBuffer NOTHING = ByteBuffer.allocate(0).asReadOnlyBuffer();

    private static final int LENGTH_AT = 8;
    private static final int CRC_AT = 17;

    private @Nullable ByteBuffer batch;

    /** @param begun what {@link #bytes} returned */
    public PartialBatch(ByteBuffer begun) {
        batch = begun.hasRemaining() ? allocateFor(begun).put(begun.duplicate()) : null;
    }

    private static ByteBuffer allocateFor(ByteBuffer beginning) {
        return ByteBuffer.allocate(LENGTH_AT + Integer.BYTES + beginning.getInt(LENGTH_AT));
    }

    /** Returns the batch if this part completes it. A part that is out of sequence discards the earlier ones. */
    public Optional<RecordBatch> add(BatchPart part) {
        ByteBuffer filled = part.position() == 0 ? allocateFor(part.bytes()) : batch;
        batch = null;
        if (filled == null
                || filled.position() != part.position()
                || filled.remaining() < part.bytes().remaining()
                || filled.put(part.bytes().duplicate()).getInt(CRC_AT) != part.batchCrc()) {
            return Optional.empty();
        }
        if (filled.hasRemaining()) {
            batch = filled;
            return Optional.empty();
        }
        return Optional.of(RecordBatch.at(filled, 0));
    }

    public void drop() {
        batch = null;
    }

    /** Returns the bytes so far, which later parts do not change. */
    public ByteBuffer bytes() {
        return batch == null ? NOTHING : batch.asReadOnlyBuffer().flip();
    }
}
