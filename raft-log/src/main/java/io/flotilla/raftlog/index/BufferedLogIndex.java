package io.flotilla.raftlog.index;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Buffers the latest index entries in memory and writes them in bulk, mostly from the background flusher, so that an
 * append is acknowledged without waiting for the database.
 *
 * <p>Threading: see {@link LogIndex}.
 */
public final class BufferedLogIndex implements LogIndex {
    static final int BUFFERED_MAX = 1024;

    private final LogIndex stored;
    private final Object storing = new Object();

    @GuardedBy("this")
    private final List<IndexEntry> buffered = new ArrayList<>();

    public BufferedLogIndex(LogIndex stored) {
        this.stored = stored;
    }

    @Override
    public void add(List<IndexEntry> entries) throws IOException {
        synchronized (this) {
            buffered.addAll(entries);
            if (buffered.size() < BUFFERED_MAX) {
                return;
            }
        }
        store();
    }

    /** Writes the buffered entries. Lookups find each entry throughout, in the buffer or in the store. */
    private void store() throws IOException {
        synchronized (storing) {
            List<IndexEntry> entries;
            synchronized (this) {
                entries = List.copyOf(buffered);
            }
            if (!entries.isEmpty()) {
                stored.add(entries);
                synchronized (this) {
                    buffered.subList(0, entries.size()).clear();
                }
            }
        }
    }

    @Override
    public void addAborted(AbortedTransaction aborted) throws IOException {
        stored.addAborted(aborted);
    }

    @Override
    public List<AbortedTransaction> abortedFrom(long markerOffset, int countMax) throws IOException {
        return stored.abortedFrom(markerOffset, countMax);
    }

    @Override
    public Optional<IndexEntry> atOrBefore(long offset) throws IOException {
        Optional<IndexEntry> found = lastBuffered(entry -> entry.offset() <= offset);
        return found.isPresent() ? found : stored.atOrBefore(offset);
    }

    @Override
    public OptionalLong lastBeforeTime(long timestampMillis) throws IOException {
        Optional<IndexEntry> found = lastBuffered(entry -> entry.maxTimestampBefore() < timestampMillis);
        return found.isPresent() ? OptionalLong.of(found.get().offset()) : stored.lastBeforeTime(timestampMillis);
    }

    private synchronized Optional<IndexEntry> lastBuffered(Predicate<IndexEntry> wanted) {
        for (int i = buffered.size() - 1; i >= 0; i--) {
            if (wanted.test(buffered.get(i))) {
                return Optional.of(buffered.get(i));
            }
        }
        return Optional.empty();
    }

    @Override
    public void truncateTo(long endOffset, long maxTimestampBefore) throws IOException {
        store();
        stored.truncateTo(endOffset, maxTimestampBefore);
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
