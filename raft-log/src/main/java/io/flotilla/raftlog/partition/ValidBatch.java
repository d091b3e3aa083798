package io.flotilla.raftlog.partition;

import io.flotilla.protocol.record.BatchValidator;
import io.flotilla.protocol.record.RecordBatch;
import java.nio.ByteBuffer;

/**
 * A batch that has passed {@link BatchValidator}. A partition accepts no other, since a corrupt batch in the Raft log
 * would stop every replica. Validation is the only way to create one, so nothing between here and the log validates it
 * again.
 */
public final class ValidBatch {
    private final RecordBatch batch;
    private final AppendChain chain;

    private ValidBatch(RecordBatch batch, AppendChain chain) {
        this.batch = batch;
        this.chain = chain;
    }

    /**
     * Validates size, checksum and records.
     *
     * @param batch exactly one batch, from position to limit; must not change until its append completes
     * @param bytesMax the partition's {@link PartitionSettings#batchBytesMax}
     * @param compacted whether every record needs a key
     * @throws io.flotilla.protocol.error.Refused as {@link BatchValidator#validate(ByteBuffer, int)} does
     */
    public static ValidBatch check(ByteBuffer batch, int bytesMax, boolean compacted) {
        return new ValidBatch(BatchValidator.validate(batch, bytesMax, compacted), new AppendChain());
    }

    /** Returns the same batch as the next one of a chain. Without this call a batch depends on no other. */
    public ValidBatch in(AppendChain earlier) {
        return new ValidBatch(batch, earlier);
    }

    public AppendChain chain() {
        return chain;
    }

    /** Returns the batch to store, which may be a corrected copy of what was checked. */
    public RecordBatch batch() {
        return batch;
    }
}
