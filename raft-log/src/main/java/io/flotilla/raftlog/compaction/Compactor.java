package io.flotilla.raftlog.compaction;

import io.flotilla.protocol.record.BatchRewriter;
import io.flotilla.protocol.record.Compression;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.protocol.record.StoredRecord;
import java.io.IOException;
import java.util.Optional;

/**
 * Runs one compaction. If the keys do not fit in its memory, it divides them into hash buckets and reads the log once
 * for each range of buckets. In addition it needs one bit per record. Records without a key are retained.
 *
 * <p>Threading: confined to one thread.
 */
public final class Compactor {
    /** The log to compact. */
    public interface Source {
        /** Returns the batch that holds an offset, with its checksum checked. */
        RecordBatch batchAt(long offset) throws IOException;
    }

    /** Receives the resulting batches in order. */
    public interface Sink {
        void add(RecordBatch batch) throws IOException;
    }

    private static final int BUCKET_BITS = 16;
    private static final int BUCKETS = 1 << BUCKET_BITS;

    private final Compaction compaction;
    private final Source source;
    private final long keyBytesMax;
    private final long salt;
    private final DiscardedRecords discarded = new DiscardedRecords();

    /** The ordinal of the next record among all records that are read. */
    private long number;

    /**
     * @param keyBytesMax the heap for keys; 50 % more is needed briefly
     * @param salt a number that producers cannot guess, so that they cannot choose colliding keys; it does not affect
     *     the result
     */
    public Compactor(Compaction compaction, Source source, long keyBytesMax, long salt) {
        this.compaction = compaction;
        this.source = source;
        this.keyBytesMax = keyBytesMax;
        this.salt = salt;
    }

    /**
     * Removes records batch by batch, and keeps the batches compressed.
     *
     * @param batchBytesMax a batch is split if it would grow past this size
     */
    public void filterTo(Sink sink, int batchBytesMax) throws IOException {
        markAll();
        OffsetGapFiller batches = new OffsetGapFiller(sink);
        number = 0;
        for (long offset = compaction.from(); offset < compaction.upTo(); ) {
            RecordBatch batch = source.batchAt(offset);
            long first = number;
            int discardedCount = discarded.countAmong(first, batch.recordCount());
            if (discardedCount == batch.recordCount()) {
                batches.skip(offset, batch.lastOffset(), batch.partitionLeaderEpoch());
            } else if (discardedCount == 0 && offset == batch.baseOffset()) {
                batches.add(batch);
            } else {
                for (RecordBatch rest : BatchRewriter.filter(
                        batch, offset, index -> !discarded.contains(first + index), batchBytesMax)) {
                    batches.add(rest);
                }
            }
            number += batch.recordCount();
            offset = batch.lastOffset() + 1;
        }
        batches.flush();
    }

    /** Writes exactly the bytes that 0.2.0 writes, in which the remainder of a compressed batch is uncompressed. */
    public void writeTo(Sink sink) throws IOException {
        markAll();
        pack(new LegacyBatchPacker(compaction.from(), sink));
    }

    private void markAll() throws IOException {
        int width = BUCKETS;
        for (int first = 0; first < BUCKETS; ) {
            if (mark(first, first + width)) {
                first += width;
            } else if (width > 1) {
                width /= 2;
            } else {
                throw new IOException("the keys of " + compaction + " do not fit into " + keyBytesMax
                        + " bytes; give the broker more heap");
            }
        }
    }

    /**
     * Marks the superseded records of the keys in a range of buckets. Returns false if there are too many keys; the
     * marks made so far remain valid.
     */
    private boolean mark(int firstBucket, int endBucket) throws IOException {
        LatestValueTracker newest = new LatestValueTracker(discarded, salt);
        number = 0;
        for (long offset = compaction.from(); offset < compaction.upTo() && newest.bytes() <= keyBytesMax; ) {
            RecordBatch batch = source.batchAt(offset);
            StoredRecord.forEachIn(batch, record -> {
                byte[] key = record.key();
                if (record.offset() < compaction.from()) {
                    discarded.add(number);
                } else if (key != null && !batch.isControl() && newest.bytes() <= keyBytesMax) {
                    KeyFingerprint fingerprint = KeyFingerprint.of(key);
                    long bucket = fingerprint.hash(salt) >>> (Long.SIZE - BUCKET_BITS);
                    if (bucket >= firstBucket && bucket < endBucket) {
                        track(record, fingerprint, newest);
                    }
                }
                number++;
            });
            offset = batch.lastOffset() + 1;
        }
        return newest.bytes() <= keyBytesMax;
    }

    private void track(StoredRecord record, KeyFingerprint key, LatestValueTracker newest) {
        Optional<ValuePart> part = ValuePart.of(record);
        if (part.isPresent()) {
            newest.add(key, number, part.get());
            return;
        }
        newest.add(key, number);
        if (record.isTombstone() && record.offset() < compaction.tombstonesUpTo()) {
            discarded.add(number);
        }
    }

    private void pack(LegacyBatchPacker legacyBatchPacker) throws IOException {
        number = 0;
        int lastEpoch = 0;
        for (long offset = compaction.from(); offset < compaction.upTo(); ) {
            RecordBatch batch = source.batchAt(offset);
            int discardedCount = discarded.countAmong(number, batch.recordCount());
            if (discardedCount == batch.recordCount()) {
                number += discardedCount;
            } else if (discardedCount == 0 && batch.compression() != Compression.NONE) {
                legacyBatchPacker.addWhole(batch);
                number += batch.recordCount();
            } else {
                StoredRecord.forEachIn(batch, record -> {
                    if (!discarded.contains(number++)) {
                        legacyBatchPacker.add(record, batch.partitionLeaderEpoch());
                    }
                });
            }
            lastEpoch = batch.partitionLeaderEpoch();
            offset = batch.lastOffset() + 1;
        }
        legacyBatchPacker.fillUpTo(compaction.upTo(), lastEpoch);
    }
}
