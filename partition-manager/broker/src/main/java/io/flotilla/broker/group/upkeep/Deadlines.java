package io.flotilla.broker.group.upkeep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Keys in the order of the time at which each must be checked, so that a tick does not visit the others. It holds each key
 * once. Not thread-safe.
 */
public final class Deadlines<K> {
    private record Deadline<K>(K key, long atMillis, long serial) {}

    private final Map<K, Deadline<K>> byKey = new HashMap<>();
    private final NavigableSet<Deadline<K>> byTime = new TreeSet<>(
            Comparator.<Deadline<K>>comparingLong(Deadline::atMillis).thenComparingLong(Deadline::serial));
    private long serials;

    /** Makes the key due at this time, unless it is due earlier. */
    public void schedule(K key, long atMillis) {
        Deadline<K> known = byKey.get(key);
        if (known == null || atMillis < known.atMillis()) {
            cancel(key);
            Deadline<K> deadline = new Deadline<>(key, atMillis, serials++);
            byKey.put(key, deadline);
            byTime.add(deadline);
        }
    }

    public void cancel(K key) {
        Deadline<K> known = byKey.remove(key);
        if (known != null) {
            byTime.remove(known);
        }
    }

    /** Removes and returns the keys that are due, the earliest first. */
    public List<K> takeDue(long nowMillis) {
        List<K> due = new ArrayList<>();
        while (!byTime.isEmpty() && byTime.first().atMillis() <= nowMillis) {
            K key = byTime.first().key();
            cancel(key);
            due.add(key);
        }
        return due;
    }

    public void clear() {
        byKey.clear();
        byTime.clear();
    }
}
