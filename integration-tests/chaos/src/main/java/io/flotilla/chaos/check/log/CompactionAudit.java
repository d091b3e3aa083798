package io.flotilla.chaos.check.log;

import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.history.Event.FinalBounds;
import io.flotilla.chaos.history.Event.FinalRead;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks log compaction in one partition (C14). Acknowledgements, polls and final reads together give the newest record of
 * each key. If that is a value, every final log must have it at its offset, and no consumer may have skipped it. If it is a
 * tombstone, no final log may end with an older value of the key. No record may appear at two offsets.
 *
 * <p>A tombstone with an unknown outcome may have been stored, have deleted its key, and have been removed before anybody
 * read it. So a key may be absent if such a tombstone exists and some later offset was never observed.
 */
final class CompactionAudit {
    private static final int NO_KEY = 0;
    private static final int[] NO_KEYS = new int[0];

    private record Entry(long offset, long value, boolean tombstone) {
        @Override
        public String toString() {
            return ValueId.text(value) + " at offset " + offset;
        }
    }

    private final PartitionHistory partition;
    private final Producers producers;
    private final Violations violations;

    /** The packed key of each value, by producer and sequence number. */
    private final Map<Integer, int[]> keys = new HashMap<>();

    private final Map<Integer, Entry> newest = new TreeMap<>();
    private final ValueStates observed = new ValueStates();
    private long nextOffset;
    private long lastUnobservedOffset = -1;
    private long removed;

    CompactionAudit(PartitionHistory partition, Producers producers, Violations violations) {
        this.partition = partition;
        this.producers = producers;
        this.violations = violations;
        partition.keys.forEach(this::putKey);
    }

    /** Encodes a key's number and whether the record is a tombstone. The result is never {@link #NO_KEY}. */
    static int pack(int key, boolean tombstone) {
        return (key + 1) << 1 | (tombstone ? 1 : 0);
    }

    private static int keyOf(int packed) {
        return (packed >>> 1) - 1;
    }

    private static boolean isTombstone(int packed) {
        return (packed & 1) != 0;
    }

    private void putKey(long value, long packed) {
        int sequence = Math.toIntExact(ValueId.sequence(value));
        int[] own = keys.getOrDefault(ValueId.producer(value), NO_KEYS);
        if (sequence >= own.length) {
            own = Arrays.copyOf(own, Math.max(sequence + 1, 2 * own.length));
            keys.put(ValueId.producer(value), own);
        }
        own[sequence] = (int) packed;
    }

    private int packedKey(long value) {
        int[] own = keys.getOrDefault(ValueId.producer(value), NO_KEYS);
        long sequence = ValueId.sequence(value);
        return sequence < own.length ? own[(int) sequence] : NO_KEY;
    }

    /** Returns whether the history has the value's key. Compaction may remove only such values. */
    boolean hasKey(long value) {
        return packedKey(value) != NO_KEY;
    }

    /** Takes a value that was observed at an offset, with its flags. Offsets come in ascending order. */
    void accept(long offset, long flagged) {
        if (offset > nextOffset) {
            lastUnobservedOffset = offset - 1;
        }
        nextOffset = offset + 1;
        long value = ValueId.name(flagged);
        int packed = packedKey(value);
        if (packed == NO_KEY) {
            return;
        }
        if (observed.get(value) != 0 && producers.isIdempotent(ValueId.producer(value))) {
            violate(offset, value, ValueId.text(value) + " is at offset " + offset + ", and was also at a lower one");
        }
        observed.add(value, ValueStates.SEEN);
        newest.put(keyOf(packed), new Entry(offset, value, isTombstone(packed)));
        removed += (ValueId.flags(flagged) & PartitionHistory.FINAL) == 0 ? 1 : 0;
    }

    /** Checks the final logs and the consumers' gaps, after the last offset. */
    void end() {
        Set<Integer> maybeDeleted = keysWithUnobservedTombstone();
        Map<Integer, Map<Integer, Entry>> replicas = new TreeMap<>();
        partition.finalLogs.copies().forEach((node, log) -> {
            FinalBounds bounds = log.bounds;
            // C16 reports a replica whose files cannot be read.
            if (node != FinalRead.FROM_LEADER
                    && bounds != null
                    && !bounds.digest().isEmpty()) {
                Map<Integer, Entry> table = tableOf(node);
                replicas.put(node, table);
                check(bounds, table, maybeDeleted, Map.of());
            }
        });
        FinalLogs.FinalLog log = partition.finalLogs.leader();
        FinalBounds bounds = log == null ? null : log.bounds;
        if (bounds == null) {
            if (!newest.isEmpty()) {
                violations.unknown(CheckId.C14, "no complete final read of " + partition.name);
            }
            return;
        }
        Map<Integer, Entry> table = tableOf(FinalRead.FROM_LEADER);
        check(bounds, table, maybeDeleted, replicas);
        checkSkips(table);
        if (removed > 0) {
            violations.checked(CheckId.C14, newest.size());
            violations.note(CheckId.C14, "a record was compacted away", removed);
        } else {
            violations.note(CheckId.C14, "nothing was compacted in " + partition.name);
        }
    }

    private Set<Integer> keysWithUnobservedTombstone() {
        Set<Integer> found = new HashSet<>();
        partition.sends.forEach((flagged, offset) -> {
            long value = ValueId.name(flagged);
            int packed = packedKey(value);
            if (offset == PartitionHistory.MAYBE && isTombstone(packed) && observed.get(value) == 0) {
                found.add(keyOf(packed));
            }
        });
        return found;
    }

    /** Returns the newest record of each key in one final read. */
    private Map<Integer, Entry> tableOf(int node) {
        Map<Integer, Entry> table = new HashMap<>();
        SpillFile.Stream records = partition.finalRecords.get(node);
        if (records != null) {
            records.forEach((value, offset) -> {
                int packed = packedKey(value);
                if (packed != NO_KEY) {
                    table.merge(
                            keyOf(packed),
                            new Entry(offset, value, isTombstone(packed)),
                            (one, other) -> one.offset > other.offset ? one : other);
                }
            });
        }
        return table;
    }

    /**
     * Compares one final read with the newest record of each key.
     *
     * @param readLater the tables of the replicas whose files were read after this read
     */
    private void check(
            FinalBounds bounds,
            Map<Integer, Entry> table,
            Set<Integer> maybeDeleted,
            Map<Integer, Map<Integer, Entry>> readLater) {
        String source = ReadCheck.source(bounds.node());
        long lastUnobserved = bounds.logEnd() > nextOffset ? bounds.logEnd() - 1 : lastUnobservedOffset;
        newest.forEach((key, expected) -> {
            Entry found = table.get(key);
            if (expected.equals(found) || expected.offset < bounds.logStart() || expected.offset >= bounds.logEnd()) {
                return;
            }
            if (!expected.tombstone) {
                if (isAbsent(found) && maybeDeleted.contains(key) && lastUnobserved > expected.offset) {
                    violations.note(CheckId.C14, "a key may have been deleted by a send with unknown outcome");
                } else {
                    violate(
                            expected.offset,
                            expected.value,
                            source + " lacks " + expected + ", the newest value of key " + key);
                }
            } else if (found != null && !found.tombstone) {
                // A client's read is no snapshot: it can get a value, and then miss the tombstone, if compactions
                // remove
                // both meanwhile. The value is then gone from the files too.
                if (!readLater.isEmpty()
                        && readLater.values().stream().noneMatch(later -> found.equals(later.get(key)))) {
                    violations.note(CheckId.C14, "a key was compacted during the final read");
                } else {
                    violate(
                            found.offset,
                            found.value,
                            source + " has " + found + " as the value of key " + key + ", which the tombstone "
                                    + expected + " has deleted");
                }
            }
        });
    }

    private static boolean isAbsent(@Nullable Entry found) {
        return found == null || found.tombstone;
    }

    /** A value that is still the newest of its key in the final log was there all the time, so no gap may cover it. */
    private void checkSkips(Map<Integer, Entry> table) {
        TreeMap<Long, Entry> live = new TreeMap<>();
        newest.forEach((key, entry) -> {
            if (!entry.tombstone && entry.equals(table.get(key))) {
                live.put(entry.offset, entry);
            }
        });
        partition.skipped.forEach((from, to) -> {
            Map.Entry<Long, Entry> first = live.ceilingEntry(from);
            if (first != null && first.getKey() < to) {
                Entry entry = first.getValue();
                violate(
                        entry.offset,
                        entry.value,
                        "a consumer skipped from offset " + from + " to " + to + ", past " + entry
                                + ", the newest value of its key");
            }
        });
    }

    private void violate(long offset, long value, String text) {
        violations.add(CheckId.C14, -1, partition.name, offset, value, text);
    }
}
