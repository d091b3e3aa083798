package io.flotilla.raftlog.compaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Tracks the latest value of each key through a log and marks the records that it supersedes.
 *
 * <p>The parts of a split value are retained or discarded together. A split value supersedes only if it is complete,
 * and only values that ended before its first part, so the result does not depend on where the log starts. The parts of
 * a value without a last part are retained, because that part may still arrive.
 */
final class LatestValueTracker {
    /** An upper estimate of the heap that one tracked part takes. */
    private static final int PART_BYTES = 400;

    private final DiscardedRecords discardedRecords;
    private final OffsetMap plain;
    private final Map<SeriesOfKey, Series> open = new HashMap<>();
    private final Map<KeyFingerprint, Deque<Series>> ended = new HashMap<>();
    private long partsHeld;

    LatestValueTracker(DiscardedRecords discardedRecords, long salt) {
        this.discardedRecords = discardedRecords;
        this.plain = new OffsetMap(salt);
    }

    private record SeriesOfKey(KeyFingerprint key, UUID series) {}

    private static final class Series {
        final List<Long> parts = new ArrayList<>();
        long first;
        long last;

        /** The number of consecutive parts seen from the first one; 0 once a part is missing. */
        int inOrder;
    }

    long bytes() {
        return plain.bytes() + partsHeld * PART_BYTES;
    }

    /** Adds a record that is a whole value or a tombstone. */
    void add(KeyFingerprint key, long number) {
        supersede(key, plain.put(key, number), number);
    }

    void add(KeyFingerprint key, long number, ValuePart part) {
        SeriesOfKey id = new SeriesOfKey(key, part.series());
        Series series = open.computeIfAbsent(id, unknown -> new Series());
        series.parts.add(number);
        series.last = number;
        partsHeld++;
        if (part.index() == 0) {
            series.first = number;
            series.inOrder = 1;
        } else if (part.index() >= series.inOrder) {
            series.inOrder = part.index() == series.inOrder ? series.inOrder + 1 : 0;
        }
        if (part.isLast()) {
            open.remove(id);
            if (series.inOrder > 0 && series.inOrder == part.count()) {
                supersede(key, plain.get(key), series.first);
            }
            ended.computeIfAbsent(key, none -> new ArrayDeque<>(1)).add(series);
        }
    }

    private void supersede(KeyFingerprint key, long plainRecord, long before) {
        if (plainRecord != OffsetMap.ABSENT && plainRecord < before) {
            discardedRecords.add(plainRecord);
        }
        Deque<Series> oldestFirst = ended.isEmpty() ? null : ended.get(key);
        if (oldestFirst == null) {
            return;
        }
        while (!oldestFirst.isEmpty() && oldestFirst.getFirst().last < before) {
            List<Long> parts = oldestFirst.removeFirst().parts;
            parts.forEach(discardedRecords::add);
            partsHeld -= parts.size();
        }
        if (oldestFirst.isEmpty()) {
            ended.remove(key);
        }
    }
}
