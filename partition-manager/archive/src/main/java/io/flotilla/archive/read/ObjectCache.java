package io.flotilla.archive.read;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.archive.context.Problems;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * A bounded cache of blocks, footers and pages, with one load for all readers of an entry.
 *
 * <p>An entry that a reader has asked for is leased, so it is not evicted before that reader has had time to use it. If the leased
 * entries fill the cache, further loads wait in order. More readers than the cache can hold therefore take turns instead of evicting
 * each other's entries. Read-ahead uses only the threads that readers leave, and keeps a quarter of the space free, so that a reader's
 * load seldom evicts what was read ahead for another.
 *
 * <p>Threading: thread-safe; loads run on the executor, and callbacks outside the lock.
 */
final class ObjectCache {
    static final int LOADS_MAX = 24;
    static final int WAITING_MAX = 10_000;
    static final Duration LEASE = Duration.ofSeconds(2);
    static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private static final int READ_AHEAD_LOADS_MAX = 16;

    /** Other read-ahead does not evict what was read ahead within this time. */
    private static final Duration READ_AHEAD_LEASE = Duration.ofSeconds(10);

    /** Reads an entry from the store. */
    interface Loader<T> {
        T load() throws IOException;
    }

    /** @param bytes about the memory that it takes */
    record Item<T>(Object key, int bytes, Class<T> type, Loader<T> loader) {}

    private enum State {
        WAITING,
        LOADING,
        LOADED,
        FAILED
    }

    private static final class Entry {
        final Item<?> item;
        final Set<Runnable> readers = new HashSet<>();
        State state = State.WAITING;
        Object result = "";
        boolean demanded;
        long untilNanos;

        Entry(Item<?> item) {
            this.item = item;
        }
    }

    private final long capacity;
    private final Executor executor;
    private final LongSupplier nanoTime;
    private final Problems problems;

    /** The least recently used first. */
    @GuardedBy("this")
    private final Map<Object, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

    @GuardedBy("this")
    private final Queue<Entry> waiting = new ArrayDeque<>();

    /** In the order in which they expire. */
    @GuardedBy("this")
    private final Queue<Entry> failed = new ArrayDeque<>();

    @GuardedBy("this")
    private long usedBytes;

    @GuardedBy("this")
    private int loads;

    /** @param executor has {@link #LOADS_MAX} threads, which block on the store */
    ObjectCache(long capacity, Executor executor, LongSupplier nanoTime, Problems problems) {
        this.capacity = capacity;
        this.executor = executor;
        this.nanoTime = nanoTime;
        this.problems = problems;
    }

    synchronized long usedBytes() {
        return usedBytes;
    }

    /**
     * Returns an item if it is in memory, and otherwise has it loaded.
     *
     * @param retry called when the result would be another
     * @throws Refused LEADER_NOT_READY if its load has just failed, OVERLOADED if too many wait
     */
    synchronized <T> Optional<T> get(Item<T> item, Runnable retry) {
        Entry entry = entries.get(item.key);
        if (entry == null) {
            if (waiting.size() >= WAITING_MAX) {
                throw new Refused(
                        ErrorCode.OVERLOADED,
                        WAITING_MAX + " reads wait for the object store on this broker; try again");
            }
            entry = new Entry(item);
            entries.put(item.key, entry);
            waiting.add(entry);
        }
        entry.demanded = true;
        if (entry.state == State.LOADED) {
            entry.untilNanos = nanoTime.getAsLong() + LEASE.toNanos();
            return Optional.of(item.type.cast(entry.result));
        }
        entry.readers.add(retry);
        if (entry.state == State.FAILED) {
            throw new Refused(ErrorCode.LEADER_NOT_READY, "the records are in the object store: " + entry.result);
        }
        startWaiting();
        return Optional.empty();
    }

    /** Returns an item if it is in memory, and otherwise has it loaded if that displaces no reader. */
    synchronized <T> Optional<T> readAhead(Item<T> item) {
        Entry entry = entries.get(item.key);
        if (entry == null
                && waiting.isEmpty()
                && loads < READ_AHEAD_LOADS_MAX
                && makeSpace(item.bytes + capacity / 4, false)) {
            entry = new Entry(item);
            entries.put(item.key, entry);
            start(entry);
        }
        return entry != null && entry.state == State.LOADED
                ? Optional.of(item.type.cast(entry.result))
                : Optional.empty();
    }

    /** Ends the lease of an item that a reader has finished. It stays for other readers as long as there is space. */
    synchronized void release(Object key) {
        Entry entry = entries.get(key);
        if (entry != null && entry.state == State.LOADED) {
            entry.untilNanos = nanoTime.getAsLong();
            startWaiting();
        }
    }

    /** Forgets failures, and starts the loads for which leases have ended. Call this several times a second. */
    void tick() {
        List<Runnable> readers = new ArrayList<>();
        synchronized (this) {
            while (!failed.isEmpty() && nanoTime.getAsLong() - failed.element().untilNanos >= 0) {
                Entry entry = failed.remove();
                entries.remove(entry.item.key);
                readers.addAll(entry.readers);
            }
            startWaiting();
        }
        readers.forEach(Runnable::run);
    }

    @GuardedBy("this")
    private void startWaiting() {
        while (!waiting.isEmpty() && loads < LOADS_MAX && makeSpace(waiting.element().item.bytes, true)) {
            start(waiting.remove());
        }
    }

    /** An item that is larger than the cache is loaded alone. */
    @GuardedBy("this")
    private boolean makeSpace(long bytes, boolean forReader) {
        long now = nanoTime.getAsLong();
        evict(bytes, entry -> now - entry.untilNanos >= 0);
        if (forReader) {
            evict(bytes, entry -> !entry.demanded);
        }
        return usedBytes + bytes <= capacity || (forReader && usedBytes == 0);
    }

    @GuardedBy("this")
    private void evict(long bytes, Predicate<Entry> evictable) {
        for (Iterator<Entry> all = entries.values().iterator(); usedBytes + bytes > capacity && all.hasNext(); ) {
            Entry entry = all.next();
            if (entry.state == State.LOADED && evictable.test(entry)) {
                all.remove();
                usedBytes -= entry.item.bytes;
            }
        }
    }

    @GuardedBy("this")
    private void start(Entry entry) {
        entry.state = State.LOADING;
        usedBytes += entry.item.bytes;
        loads++;
        executor.execute(() -> load(entry));
    }

    private void load(Entry entry) {
        List<Runnable> readers;
        try {
            readers = finish(entry, State.LOADED, Objects.requireNonNull(entry.item.loader.load()));
            problems.succeeded(Problems.Activity.READ, entry.item.key);
        } catch (IOException | RuntimeException | OutOfMemoryError failure) {
            readers = finish(entry, State.FAILED, String.valueOf(failure.getMessage()));
            problems.failed(Problems.Activity.READ, entry.item.key, failure);
        }
        readers.forEach(Runnable::run);
    }

    private synchronized List<Runnable> finish(Entry entry, State state, Object result) {
        loads--;
        entry.state = state;
        entry.result = result;
        List<Runnable> readers = List.copyOf(entry.readers);
        entry.readers.clear();
        if (state == State.FAILED) {
            usedBytes -= entry.item.bytes;
            entry.untilNanos = nanoTime.getAsLong() + RETRY_DELAY.toNanos();
            failed.add(entry);
        } else {
            entry.untilNanos = nanoTime.getAsLong() + (entry.demanded ? LEASE : READ_AHEAD_LEASE).toNanos();
        }
        startWaiting();
        return readers;
    }
}
