package io.flotilla.simulation.storage;

import io.flotilla.raftlog.index.AbortedTransaction;
import io.flotilla.raftlog.index.IndexEntry;
import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.simulation.disk.PowerCut;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory index of one log with RocksDB's durability: a power cut loses any suffix of the unsynced writes. Its
 * rows and their order are those of {@link io.flotilla.raftlog.index.RocksIndexStore}.
 */
public final class SimulatedIndex implements LogIndex {
    /** Is notified after each write has taken effect. */
    interface Observer {
        void operated(Supplier<String> operation, boolean changed);
    }

    /** The key of a row in the time index. */
    private record TimeRow(long maxTimestampBefore, long offset) {
        static final Comparator<TimeRow> ORDER =
                Comparator.comparingLong(TimeRow::maxTimestampBefore).thenComparingLong(TimeRow::offset);
    }

    /** A snapshot of all rows. */
    private static final class Rows {
        private final TreeMap<Long, IndexEntry> offsets = new TreeMap<>();
        private final TreeSet<TimeRow> times = new TreeSet<>(TimeRow.ORDER);
        private final TreeMap<Long, AbortedTransaction> aborts = new TreeMap<>();
        private OptionalLong mark = OptionalLong.empty();

        Rows copy() {
            Rows copy = new Rows();
            copy.offsets.putAll(offsets);
            copy.times.addAll(times);
            copy.aborts.putAll(aborts);
            copy.mark = mark;
            return copy;
        }
    }

    /**
     * The synced rows, followed by a snapshot after each later write. It is kept only while there is an observer,
     * because only an observer can cut the power.
     */
    private final List<Rows> history = new ArrayList<>();

    private final Rows now;
    private @Nullable Observer observer;
    private boolean off;

    private SimulatedIndex(Rows now) {
        this.now = now;
    }

    public static SimulatedIndex empty() {
        return new SimulatedIndex(new Rows());
    }

    void observe(Observer newObserver) {
        observer = newObserver;
        history.clear();
        history.add(now.copy());
    }

    /** Returns the number of writes that a power cut may lose. */
    int unsynced() {
        return history.size() - 1;
    }

    /**
     * Returns the index after a power cut.
     *
     * @param survivors the number of unsynced writes that survive
     */
    SimulatedIndex afterPowerLoss(int survivors) {
        return new SimulatedIndex(history.get(survivors).copy());
    }

    @Override
    public void add(List<IndexEntry> points) {
        if (!points.isEmpty()) {
            for (IndexEntry point : points) {
                now.offsets.put(point.offset(), point);
                now.times.add(new TimeRow(point.maxTimestampBefore(), point.offset()));
            }
            written("index add");
        }
    }

    @Override
    public void addAborted(AbortedTransaction aborted) {
        now.aborts.put(aborted.markerOffset(), aborted);
        written("index add aborted");
    }

    @Override
    public List<AbortedTransaction> abortedFrom(long markerOffset, int countMax) {
        return now.aborts.tailMap(markerOffset).values().stream()
                .limit(countMax)
                .toList();
    }

    @Override
    public Optional<IndexEntry> atOrBefore(long offset) {
        return Optional.ofNullable(now.offsets.floorEntry(offset)).map(Map.Entry::getValue);
    }

    @Override
    public OptionalLong lastBeforeTime(long timestampMillis) {
        TimeRow found = now.times.floor(new TimeRow(timestampMillis, 0));
        return found == null ? OptionalLong.empty() : OptionalLong.of(found.offset());
    }

    @Override
    public void truncateTo(long endOffset, long maxTimestampBefore) {
        cut(endOffset, new TimeRow(maxTimestampBefore, endOffset));
    }

    /** Uses one write for each column family. */
    private void cut(long endOffset, TimeRow time) {
        drop(now.aborts.tailMap(endOffset).keySet(), "index cut aborted");
        drop(now.offsets.tailMap(endOffset, true).keySet(), "index cut by offset");
        drop(now.times.tailSet(time, true), "index cut by time");
    }

    @Override
    public void dropBefore(long startOffset) {
        drop(now.aborts.headMap(startOffset).keySet(), "index drop aborted");
        Map.Entry<Long, IndexEntry> last = now.offsets.lowerEntry(startOffset);
        if (last != null) {
            TimeRow firstKept = new TimeRow(last.getValue().maxTimestampBefore(), startOffset);
            drop(now.times.headSet(firstKept, false), "index drop by time");
            drop(now.offsets.headMap(startOffset, false).keySet(), "index drop by offset");
        }
    }

    private void drop(Set<?> rows, String operation) {
        if (!rows.isEmpty()) {
            rows.clear();
            written(operation);
        }
    }

    @Override
    public void mark(long endOffset) {
        now.mark = OptionalLong.of(endOffset);
        synced("index mark");
    }

    @Override
    public OptionalLong marked() {
        return now.mark;
    }

    @Override
    public void clear() {
        now.mark = OptionalLong.empty();
        synced("index unmark");
        cut(Long.MIN_VALUE, new TimeRow(Long.MIN_VALUE, Long.MIN_VALUE));
    }

    private void written(String operation) {
        operated(operation);
    }

    private void synced(String operation) {
        requirePower();
        history.clear();
        operated(operation);
    }

    private void operated(String operation) {
        requirePower();
        if (observer == null) {
            return;
        }
        history.add(now.copy());
        try {
            observer.operated(() -> operation, true);
        } catch (PowerCut cut) {
            off = true;
            throw cut;
        }
    }

    private void requirePower() {
        if (off) {
            throw new PowerCut();
        }
    }
}
