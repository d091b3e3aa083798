package io.flotilla.raftlog.segment;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.OffsetOutOfRange;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.protocol.record.StoredRecord;
import io.flotilla.raftlog.compaction.Compactor;
import io.flotilla.raftlog.compaction.KeyFingerprint;
import io.flotilla.raftlog.compaction.ValuePart;
import io.flotilla.raftlog.index.KeyIndex;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Finds the latest record of a key. Each call first indexes the records appended since the previous call, so a log
 * without key lookups pays nothing.
 *
 * <p>Threading: thread-safe; indexing is serialized.
 */
public final class KeyLookup {
    private static final Duration CALL_MAX = Duration.ofSeconds(1);
    private static final int STEP_RECORDS = 50_000;
    private static final int STEP_BYTES = 8 << 20;

    private final SegmentedLog log;
    private final LongSupplier tombstonesRemovedUpTo;
    private final Committed committed;

    /** The index has no key of a record before this offset. */
    private long indexedFrom;

    /** The index is being rebuilt and has not yet passed the offset up to which tombstones are removed. */
    private boolean rebuilding;

    /** The part of a log in which keys are looked up. */
    public interface Committed {
        /** Returns the offset before which every transaction has ended. */
        long lastStableOffset();

        /** Returns the log's batches before such an offset, with empty ones in place of markers and aborted batches. */
        Compactor.Source batchesBefore(long upTo);
    }

    /** @param tombstonesRemovedUpTo returns the offset before which compaction removes tombstones */
    public KeyLookup(SegmentedLog log, LongSupplier tombstonesRemovedUpTo, Committed committed) {
        this.committed = committed;
        this.log = log;
        this.tombstonesRemovedUpTo = tombstonesRemovedUpTo;
    }

    /** @throws Refused LEADER_NOT_READY if the index is too far behind; the next call continues to build it */
    public Optional<LogRecord> newestOf(byte[] key) throws IOException {
        long beganNanos = System.nanoTime();
        KeyFingerprint fingerprint = KeyFingerprint.of(key);
        do {
            long compaction = log.cleaned().number();
            long start = log.startOffset();
            long end = committed.lastStableOffset();
            try {
                KeyIndex.Found found = findAfterStep(fingerprint, end);
                if (found.coveredUpTo() >= end) {
                    Optional<LogRecord> record = recordAt(found.offset());
                    // A missing record may have been superseded by one after the end of this lookup.
                    if (record.isPresent() || (log.cleaned().number() == compaction && log.startOffset() == start)) {
                        record.ifPresent(KeyLookup::requireWhole);
                        return record;
                    }
                }
            } catch (OffsetOutOfRange trimmed) {
                throw new Refused(
                        ErrorCode.LEADER_NOT_READY,
                        "the log was trimmed while a key was looked up; try again",
                        Map.of(),
                        trimmed);
            }
        } while (System.nanoTime() - beganNanos < CALL_MAX.toNanos());
        throw new Refused(
                ErrorCode.LEADER_NOT_READY,
                "keys are indexed up to offset " + log.findKey(fingerprint).coveredUpTo() + " of "
                        + log.end().endOffset() + "; try again to continue from there");
    }

    private synchronized KeyIndex.Found findAfterStep(KeyFingerprint key, long end) throws IOException {
        clearIfMostlyDeleted();
        KeyIndex.Found found = log.findKey(key);
        // A tombstone that is removed before it is indexed would leave its key's row forever. A rebuild takes many
        // steps and is not restarted, so that it ends however often the log is compacted.
        long removedUpTo = tombstonesRemovedUpTo.getAsLong();
        if (found.coveredUpTo() < removedUpTo && !rebuilding) {
            log.clearKeys();
            found = log.findKey(key);
        }
        if (found.coveredUpTo() >= end) {
            return found;
        }
        Compactor.Source batches = committed.batchesBefore(end);
        Map<KeyFingerprint, Long> newest = new HashMap<>();
        long offset = Math.max(found.coveredUpTo(), log.startOffset());
        for (int records = 0, bytes = 0; offset < end && records < STEP_RECORDS && bytes < STEP_BYTES; ) {
            RecordBatch batch = batches.batchAt(offset);
            StoredRecord.forEachIn(batch, record -> collect(record, newest));
            offset = batch.lastOffset() + 1;
            records += batch.recordCount();
            bytes += batch.sizeInBytes();
        }
        log.extendKeys(found.coveredUpTo(), offset, newest);
        rebuilding = offset < removedUpTo;
        return log.findKey(key);
    }

    /**
     * Keys that retention has deleted would stay forever. A rebuild reads no more than was deleted since the previous
     * one.
     */
    private void clearIfMostlyDeleted() throws IOException {
        long start = log.startOffset();
        if (start - indexedFrom > log.end().endOffset() - start) {
            log.clearKeys();
            indexedFrom = start;
        }
    }

    private static void collect(StoredRecord record, Map<KeyFingerprint, Long> newest) {
        byte[] key = record.key();
        if (key != null && ValuePart.of(record).map(ValuePart::isLast).orElse(true)) {
            newest.put(KeyFingerprint.of(key), record.isTombstone() ? KeyIndex.ABSENT : record.offset());
        }
    }

    private Optional<LogRecord> recordAt(long offset) throws IOException {
        return offset < log.startOffset()
                ? Optional.empty()
                : new VerifyingBatchReader(log)
                        .at(offset).records().stream()
                                .filter(record -> record.offset() == offset)
                                .findFirst();
    }

    private static void requireWhole(LogRecord record) {
        if (record.headers().stream().anyMatch(header -> header.key().equals(ValuePart.HEADER))) {
            throw new Refused(
                    ErrorCode.RECORD_TOO_LARGE,
                    "the key's newest value was sent in parts, the last one at offset " + record.offset()
                            + "; read it with a consumer");
        }
    }
}
