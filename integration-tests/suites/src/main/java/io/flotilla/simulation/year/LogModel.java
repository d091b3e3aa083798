package io.flotilla.simulation.year;

import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.partition.FetchedBatches;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.TimestampedOffset;
import io.flotilla.simulation.storage.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The records that a partition must serve. A checker removes a record once it has found that the record was allowed to go. */
final class LogModel {
    private static final int READ_BYTES = 256 << 10;

    record Appended(LogRecord record, Moment at) {}

    private final String topic;
    private final NavigableMap<Long, Appended> records = new TreeMap<>();
    private long startOffset;
    private long endOffset;

    LogModel(String topic) {
        this.topic = topic;
    }

    /** Returns the records by offset, for checkers to read and to remove from. */
    NavigableMap<Long, Appended> records() {
        return records;
    }

    long endOffset() {
        return endOffset;
    }

    void append(LogRecord record, Moment now) {
        records.put(endOffset++, new Appended(record, now));
    }

    void advanceStart(long offset) {
        startOffset = offset;
        records.headMap(offset).clear();
    }

    /** Names a record in a message. */
    String name(long offset) {
        return "offset " + offset + " of topic " + topic;
    }

    static List<LogRecord> readAll(Partition partition) {
        List<LogRecord> read = new ArrayList<>();
        for (long offset = partition.logStartOffset(); offset < partition.highWatermark(); ) {
            FetchedBatches fetched = partition.read(offset, READ_BYTES);
            RecordBatch.in(fetched.batches()).forEach(batch -> read.addAll(batch.records()));
            offset = fetched.nextOffset();
        }
        read.removeIf(record -> record.offset() < partition.logStartOffset());
        return read;
    }

    /** Reads the whole partition and compares its range and its records. */
    void requireEqual(Partition partition) {
        requireEqual(
                "the range of offsets",
                List.of(partition.logStartOffset(), partition.highWatermark()),
                List.of(startOffset, endOffset));
        List<LogRecord> read = readAll(partition);
        requireEqual("the number of records", read.size(), records.size());
        int number = 0;
        for (Appended expected : records.values()) {
            requireEqual("a record", read.get(number++), expected.record());
        }
    }

    void requireEqualSearch(Partition partition, long timestampMillis) {
        Optional<Long> expected = records.values().stream()
                .map(Appended::record)
                .filter(record -> record.timestampMillis() >= timestampMillis)
                .findFirst()
                .map(LogRecord::offset);
        requireEqual(
                "the first offset at or after time " + timestampMillis,
                partition.firstAtOrAfter(timestampMillis).join().map(TimestampedOffset::offset),
                expected);
    }

    void requireEqualValue(Partition partition, byte[] key) {
        Optional<LogRecord> expected = records.descendingMap().values().stream()
                .map(Appended::record)
                .filter(record -> Arrays.equals(record.key(), key))
                .findFirst()
                .filter(record -> record.value() != null);
        requireEqual("the newest record of a key", partition.newestOf(key), expected);
    }

    void requireEqual(String what, Object actual, Object expected) {
        if (!actual.equals(expected)) {
            throw new Violation(
                    "wrong: " + what + " of topic " + topic + " is " + actual + ", the model has " + expected);
        }
    }
}
