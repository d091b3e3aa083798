package io.flotilla.raftlog.partition.replica;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map that evicts the least recently used entry when it is full. */
final class LruMap<K, V> extends LinkedHashMap<K, V> {
    private static final long serialVersionUID = 1;

    private final int entriesMax;

    LruMap(int entriesMax) {
        super(16, 0.75f, true);
        this.entriesMax = entriesMax;
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > entriesMax;
    }
}
