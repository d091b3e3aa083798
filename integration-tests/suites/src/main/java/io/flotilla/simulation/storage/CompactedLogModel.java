package io.flotilla.simulation.storage;

import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.partition.PartitionId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;

/** Generates a seeded Raft log for a compacted partition, and models the records that must remain. */
final class CompactedLogModel {
    static final PartitionId PARTITION = new PartitionId(new UUID(26, 1), 0);

    private static final long MILLIS = 1_800_000_000_000L;
    private static final int KEYS = 24;

    private final SplittableRandom random;
    private final List<ByteBuffer> entries = new ArrayList<>();
    private final NavigableMap<Long, LogRecord> left = new TreeMap<>();
    private long start;
    private long end;
    private long tombstonesUpTo;

    CompactedLogModel(SplittableRandom random) {
        this.random = random;
    }

    List<ByteBuffer> entries() {
        return entries;
    }

    List<LogRecord> recordsLeft() {
        return List.copyOf(left.values());
    }

    /** Appends one entry, or the parts of one batch. {@code activeBase} is the base offset of the active segment. */
    void grow(long activeBase) {
        int action = random.nextInt(20);
        if (action < 9) {
            entries.add(PARTITION
                    .entries()
                    .append(
                            Feature.PRODUCER_EXPIRY.level(),
                            MILLIS,
                            List.of(batch(true).buffer())));
        } else if (action < 12) {
            boolean whole = random.nextInt(3) > 0;
            RecordBatch batch = batch(whole);
            int partBytes = batch.sizeInBytes() / 3 + 1;
            int lost = whole ? -1 : random.nextInt(3);
            IntStream.range(0, 3)
                    .filter(part -> part != lost)
                    .forEach(part -> entries.add(PARTITION
                            .entries()
                            .batchPart(
                                    Feature.PRODUCER_EXPIRY.level(),
                                    MILLIS,
                                    batch,
                                    false,
                                    false,
                                    part * partBytes,
                                    partBytes)));
        } else if (action < 15) {
            entries.add(PARTITION.entries().rollSegment(MILLIS, activeBase));
        } else if (action < 19 && activeBase > start) {
            compact(activeBase);
        } else {
            start = random.nextInt(8) == 0 ? end : random.nextLong(start, (start + end) / 2 + 1);
            left.headMap(start).clear();
            entries.add(PARTITION.entries().advanceLogStart(MILLIS, start));
        }
    }

    private RecordBatch batch(boolean stored) {
        BatchBuilder batch = new BatchBuilder(Compression.NONE, 64 << 10);
        for (int more = random.nextInt(6); more >= 0; more--) {
            byte[] key = {(byte) random.nextInt(KEYS)};
            byte[] value = random.nextInt(6) == 0 ? null : new byte[random.nextInt(10_000)];
            long timestamp = random.nextLong(MILLIS);
            if (batch.tryAppend(timestamp, key, value, List.of()) && stored) {
                left.put(end, new LogRecord(end, timestamp, key, value, List.of()));
                end++;
            }
        }
        return RecordBatch.at(batch.build(-1, (short) -1, -1), 0);
    }

    private void compact(long upTo) {
        tombstonesUpTo = random.nextLong(tombstonesUpTo, upTo + 1);
        Set<String> seen = new HashSet<>();
        left.headMap(upTo, false)
                .descendingMap()
                .values()
                .removeIf(record -> !seen.add(Arrays.toString(record.key()))
                        || (record.value() == null && record.offset() < tombstonesUpTo));
        entries.add(PARTITION.entries().compact(MILLIS, upTo, tombstonesUpTo));
    }
}
