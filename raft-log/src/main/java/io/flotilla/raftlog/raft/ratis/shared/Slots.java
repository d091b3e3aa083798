package io.flotilla.raftlog.raft.ratis.shared;

import io.flotilla.raftlog.raft.ratis.files.LogFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The slots of one log, by index and without gaps.
 *
 * <p>Threading: guarded by the owner's lock.
 */
final class Slots {
    private List<Slot> slots = new ArrayList<>();
    private long start;

    /** Returns the index of the first entry, or the one that it will have. */
    long start() {
        return start;
    }

    /** Returns the index that the next entry must have. */
    long end() {
        return start + slots.size();
    }

    @Nullable
    Slot at(long index) {
        return index < start || index >= end() ? null : slots.get((int) (index - start));
    }

    /** Returns a view of the existing slots in {@code [from, to)}. */
    List<Slot> between(long from, long to) {
        return slots.subList(listIndexOf(from), listIndexOf(Math.max(from, to)));
    }

    private int listIndexOf(long index) {
        return (int) (Math.max(start, Math.min(end(), index)) - start);
    }

    void add(Slot slot) {
        if (slot.index != end()) {
            throw new IllegalArgumentException("entry " + slot.index + " does not follow entry " + (end() - 1));
        }
        slots.add(slot);
    }

    void dropFrom(long index) {
        between(index, end()).clear();
    }

    /** Moves the start of the log to an index, which may be past its end. */
    void dropBefore(long index) {
        if (index > start) {
            slots = new ArrayList<>(between(index, end()));
            start = index;
        }
    }

    /** Describes the durable entries by the files that hold them, the oldest first. */
    List<LogFile> parts(Path ownDirectory) {
        List<LogFile> parts = new ArrayList<>();
        long first = start;
        long bytes = 0;
        for (Slot slot : slots) {
            Slot next = at(slot.index + 1);
            bytes += slot.bytes;
            if (next != null && (slot.shared != next.shared || ownFileOf(slot) != ownFileOf(next))) {
                parts.add(
                        new LogFile(slot.shared == null ? ownDirectory : slot.shared.path(), first, slot.index, bytes));
                first = next.index;
                bytes = 0;
            }
        }
        return parts;
    }

    private static long ownFileOf(Slot slot) {
        return slot.own == null ? -1 : slot.own.file();
    }

    static long bytesOf(List<Slot> slots) {
        return slots.stream().mapToLong(slot -> slot.bytes).sum();
    }
}
