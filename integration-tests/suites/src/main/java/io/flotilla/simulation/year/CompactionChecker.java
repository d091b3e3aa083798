package io.flotilla.simulation.year;

import io.flotilla.protocol.record.LogRecord;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.rules.CleanupSettings;
import io.flotilla.simulation.storage.Violation;
import io.flotilla.simulation.year.LogModel.Appended;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks one partition's segment rolls, and what its compactions remove and when. */
final class CompactionChecker {
    private static final long CHECK_MILLIS = YearSimulation.CHECK_INTERVAL.toMillis();

    private final LogModel model;

    /** When each tombstone went through its first compaction, by offset. */
    private final NavigableMap<Long, Moment> tombstones = new TreeMap<>();

    /** When each tombstone was last seen as the partition's last record, which does not expire. */
    private final NavigableMap<Long, Moment> lastRecords = new TreeMap<>();

    CompactionChecker(LogModel model) {
        this.model = model;
    }

    /** Checks a partition after a compaction of the offsets below {@code upTo}, and removes the same records from the model. */
    void checkCompaction(Partition partition, long upTo, CleanupSettings settings, Moment now) {
        Set<Long> left =
                LogModel.readAll(partition).stream().map(LogRecord::offset).collect(Collectors.toSet());
        Set<ByteBuffer> newerKeys = new HashSet<>();
        Lifetime lagMin = Lifetime.of("min.compaction.lag.ms", settings.lagMillisMin());
        for (Appended appended :
                List.copyOf(model.records().headMap(upTo, false).descendingMap().values())) {
            LogRecord record = appended.record();
            long offset = record.offset();
            lagMin.requireNotEarly(appended.at(), now, () -> model.name(offset) + " was compacted");
            if (!newerKeys.add(ByteBuffer.wrap(Objects.requireNonNull(record.key())))) {
                model.records().remove(offset);
                tombstones.remove(offset);
            } else if (record.value() == null) {
                Moment compacted = tombstones.computeIfAbsent(offset, first -> now);
                if (!left.contains(offset)) {
                    tombstoneLifetime(settings)
                            .requireNotEarly(
                                    compacted, now, () -> "the tombstone at " + model.name(offset) + " was removed");
                    model.records().remove(offset);
                    tombstones.remove(offset);
                }
            } else if (!left.contains(offset)) {
                throw new Violation("lost: compaction removed the newest value of a key, at " + model.name(offset));
            }
        }
        model.requireEqual(partition);
    }

    /** Checks that nothing is overdue after the cleanup loop has run. */
    void checkDeadlines(long activeBase, long compactedUpTo, CleanupSettings settings, Moment now) {
        Lifetime roll = Lifetime.of("the segment's age limit", settings.rollMillis());
        Map.Entry<Long, Appended> active = model.records().ceilingEntry(activeBase);
        if (active != null) {
            roll.requireNotLate(
                    active.getValue().at(), now, () -> model.name(active.getKey()) + " is in the active segment");
        }
        Map.Entry<Long, Appended> dirty = model.records().ceilingEntry(compactedUpTo);
        if (dirty != null && settings.compacted() && settings.lagMillisMax() != Long.MAX_VALUE) {
            // The segment rolls at one check, its last record reaches the minimum lag, and a later check compacts it.
            long lagMinMillis = Lifetime.of("min.compaction.lag.ms", settings.lagMillisMin())
                    .maxMillis();
            Lifetime.of("max.compaction.lag.ms", settings.lagMillisMax())
                    .delayedBy(CHECK_MILLIS + lagMinMillis)
                    .requireNotLate(dirty.getValue().at(), now, () -> model.name(dirty.getKey()) + " is not compacted");
        }
        tombstones
                .headMap(
                        model.records().isEmpty()
                                ? Long.MAX_VALUE
                                : model.records().firstKey())
                .clear();
        lastRecords.put(model.endOffset() - 1, now);
        lastRecords.keySet().retainAll(tombstones.keySet());
        Map.Entry<Long, Moment> oldest = tombstones.firstEntry();
        if (oldest != null) {
            tombstoneLifetime(settings)
                    .requireNotLate(
                            lastRecords.getOrDefault(oldest.getKey(), oldest.getValue()),
                            now,
                            () -> "the tombstone at " + model.name(oldest.getKey()) + " is still there");
        }
    }

    /** A tombstone stays for one to two times {@code delete.retention.ms} after its first compaction. */
    private static Lifetime tombstoneLifetime(CleanupSettings settings) {
        Lifetime once = Lifetime.of("delete.retention.ms", settings.tombstoneMillis());
        return once.delayedBy(CHECK_MILLIS + once.maxMillis());
    }
}
