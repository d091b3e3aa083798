package io.flotilla.raftlog.compaction;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.protocol.record.StoredRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A checksum of the records that a compaction has left. It does not depend on batches, files or compression, so replicas can compare
 * it whichever release and libraries wrote their files. Brokers of different releases exchange it, so its definition never changes.
 *
 * @param compaction the number of the compaction
 * @param fromOffset the base offset of the first of its files that retention has not deleted
 * @param crc CRC-32C of each record's leader epoch (int32) and {@link StoredRecord#content}, up to the compaction's end
 */
public record RecordsDigest(long compaction, long fromOffset, int crc) {
    /** Returns whether both digests cover the same records and therefore must be equal. */
    public boolean isOfSameRecords(RecordsDigest other) {
        return compaction == other.compaction && fromOffset == other.fromOffset;
    }

    /**
     * Computes a digest from batches in the order of their offsets.
     *
     * <p>Threading: confined to one thread.
     */
    public static final class Builder {
        private final CRC32C crc = new CRC32C();
        private long fromOffset;
        private long endOffset;
        private int contentBytes;

        /** Adds a batch and returns its decompressed size. The digest starts again after offsets that are missing. */
        public int add(RecordBatch batch) throws IOException {
            if (batch.baseOffset() != endOffset) {
                crc.reset();
                fromOffset = batch.baseOffset();
            }
            byte[] epoch = ByteBuffer.allocate(Integer.BYTES)
                    .putInt(batch.partitionLeaderEpoch())
                    .array();
            contentBytes = 0;
            endOffset = -1; // until the whole batch is read
            StoredRecord.forEachIn(batch, record -> {
                byte[] content = record.content();
                crc.update(epoch);
                crc.update(content);
                contentBytes += content.length;
            });
            endOffset = batch.lastOffset() + 1;
            return contentBytes;
        }

        /** Returns the digest, if the batches reach the end of the compaction. */
        public Optional<RecordsDigest> build(long compaction, long upTo) {
            return fromOffset < upTo && endOffset == upTo
                    ? Optional.of(new RecordsDigest(compaction, fromOffset, (int) crc.getValue()))
                    : Optional.empty();
        }
    }
}
