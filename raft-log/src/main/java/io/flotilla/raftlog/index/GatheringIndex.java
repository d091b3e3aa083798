package io.flotilla.raftlog.index;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * This index keeps the newest points in memory and hands them on many at a time, mostly from the background flusher. So an
 * append does not wait for the database before it is acknowledged.
 *
 * <p>Threading: as {@link LogIndex} says.
 */
public final class GatheringIndex implements LogIndex {
    static final int GATHERED_MAX = 1024;

    private final LogIndex stored;
    private final Object storing = new Object();

    @GuardedBy("this")
    private final List<IndexPoint> gathered = new ArrayList<>();

    public GatheringIndex(LogIndex stored) {
        this.stored = stored;
    }

    @Override
    public void add(List<IndexPoint> points) throws IOException {
        synchronized (this) {
            gathered.addAll(points);
            if (gathered.size() < GATHERED_MAX) {
                return;
            }
        }
        store();
    }

    /** Hands the points on. Each can be found all the while, here or there. */
    private void store() throws IOException {
        synchronized (storing) {
            List<IndexPoint> points;
            synchronized (this) {
                points = List.copyOf(gathered);
            }
            if (!points.isEmpty()) {
                stored.add(points);
                synchronized (this) {
                    gathered.subList(0, points.size()).clear();
                }
            }
        }
    }

    @Override
    public Optional<IndexPoint> atOrBefore(long offset) throws IOException {
        Optional<IndexPoint> found = lastGathered(point -> point.offset() <= offset);
        return found.isPresent() ? found : stored.atOrBefore(offset);
    }

    @Override
    public OptionalLong lastBeforeTime(long timestampMillis) throws IOException {
        Optional<IndexPoint> found = lastGathered(point -> point.maxTimestampBefore() < timestampMillis);
        return found.isPresent() ? OptionalLong.of(found.get().offset()) : stored.lastBeforeTime(timestampMillis);
    }

    private synchronized Optional<IndexPoint> lastGathered(Predicate<IndexPoint> wanted) {
        for (int i = gathered.size() - 1; i >= 0; i--) {
            if (wanted.test(gathered.get(i))) {
                return Optional.of(gathered.get(i));
            }
        }
        return Optional.empty();
    }

    @Override
    public void cutTo(long endOffset, long maxTimestampBefore) throws IOException {
        store();
        stored.cutTo(endOffset, maxTimestampBefore);
    }

    @Override
    public void dropBefore(long startOffset) throws IOException {
        store();
        stored.dropBefore(startOffset);
    }

    @Override
    public void mark(long endOffset) throws IOException {
        store();
        stored.mark(endOffset);
    }

    @Override
    public void clear() throws IOException {
        store();
        stored.clear();
    }

    @Override
    public OptionalLong marked() throws IOException {
        return stored.marked();
    }

    @Override
    public void refill(Refill refill) throws IOException {
        stored.refill(refill);
        store();
    }

    @Override
    public Optional<KeyIndex> keys() {
        return stored.keys();
    }
}
