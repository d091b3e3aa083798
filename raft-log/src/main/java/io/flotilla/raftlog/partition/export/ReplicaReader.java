package io.flotilla.raftlog.partition.export;

import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.partition.replica.StoredReplica;
import io.flotilla.raftlog.partition.state.Checkpoint;
import io.flotilla.raftlog.partition.state.CheckpointFile;
import io.flotilla.raftlog.partition.state.EntryReplay;
import io.flotilla.raftlog.raft.StoredLog;
import io.flotilla.raftlog.segment.CleanedFiles;
import io.flotilla.raftlog.segment.CleanedRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.function.Consumer;

/**
 * Reads a stored replica: its segments up to the checkpoint, and then its Raft log. If the checkpoint or the log is damaged, it
 * continues with whatever the segments have.
 *
 * <p>Threading: confined to one thread.
 */
public final class ReplicaReader {
    /** @param highWatermark the first offset that is not known to be committed */
    public record Offsets(long logStartOffset, long highWatermark, long logEndOffset) {}

    private final StoredReplica replica;
    private final StoredLog log;
    private long openRecords;

    public ReplicaReader(StoredReplica replica, StoredLog log) {
        this.replica = replica;
        this.log = log;
    }

    /**
     * Passes on the records in order. It reads the files twice, because later entries trim records and end transactions.
     *
     * @param readUncommitted whether to include the records of open and aborted transactions
     * @param problems receives each reason why records may be missing, once for each pass
     */
    public Offsets read(boolean readUncommitted, Consumer<LogRecord> records, Consumer<String> problems)
            throws IOException {
        TransactionOutcomes transactions = new TransactionOutcomes();
        long start = scan(transactions::next, problems).logStartOffset();
        transactions.rewind();
        openRecords = 0;
        return scan(
                batch -> {
                    TransactionOutcomes.Outcome outcome = transactions.next(batch);
                    openRecords += outcome == TransactionOutcomes.Outcome.OPEN ? batch.recordCount() : 0;
                    if (!batch.isControl() && (readUncommitted || outcome == TransactionOutcomes.Outcome.COMMITTED)) {
                        batch.records().stream()
                                .filter(record -> record.offset() >= start)
                                .forEach(records);
                    }
                },
                problems);
    }

    /** Returns how many records the last read found in transactions without a marker. */
    public long openRecords() {
        return openRecords;
    }

    private Offsets scan(Consumer<RecordBatch> batches, Consumer<String> problems) throws IOException {
        Path directory = replica.directory();
        Checkpoint base;
        try {
            base = CheckpointFile.read(directory, replica.id());
        } catch (IOException unreadable) {
            problems.accept("only the segments are used, because the checkpoint cannot be read: " + unreadable);
            NavigableMap<Long, Path> segments = CleanedFiles.segmentsIn(directory, CleanedRange.NONE);
            long first = segments.isEmpty() ? 0 : segments.firstKey();
            return new Offsets(first, first, new SegmentScan(first, Long.MAX_VALUE, batches, problems).run(segments));
        }
        NavigableMap<Long, Path> segments = CleanedFiles.segmentsIn(directory, base.cleaned());
        if (base.archive().hasRemoteRecords()) {
            problems.accept("the records before offset " + base.localStartOffset()
                    + " are only in the object store; restore a backup to read them");
        }
        new SegmentScan(base.localStartOffset(), base.end().endOffset(), batches, problems).run(segments);
        EntryReplay replay = new EntryReplay(base);
        long end;
        try {
            replay.run(log, replica.group(), directory, batches);
            end = replay.logEndOffset();
        } catch (IOException unreadable) {
            problems.accept("only the segments are used from offset " + replay.logEndOffset()
                    + " on, because the Raft log cannot be read: " + unreadable);
            end = new SegmentScan(replay.logEndOffset(), Long.MAX_VALUE, batches, problems).run(segments);
        }
        return new Offsets(replay.committedStartOffset(), replay.highWatermark(), end);
    }
}
