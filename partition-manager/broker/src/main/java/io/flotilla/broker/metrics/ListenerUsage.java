package io.flotilla.broker.metrics;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Which Kafka listeners clients have used since the broker started. A client sends records only to an advertised address, so a listener
 * that has carried some has a correct one.
 *
 * <p>Threading: safe for all threads.
 */
public final class ListenerUsage {
    private final Set<String> contacted = ConcurrentHashMap.newKeySet();
    private final Set<String> usedForRecords = ConcurrentHashMap.newKeySet();

    ListenerUsage() {}

    public void onRequest(String listener, boolean carriesRecords) {
        Set<String> listeners = carriesRecords ? usedForRecords : contacted;
        if (!listeners.contains(listener)) { // unlike add, this never locks
            listeners.add(listener);
        }
    }

    public boolean wasContacted(String listener) {
        return contacted.contains(listener) || wasUsedForRecords(listener);
    }

    public boolean wasUsedForRecords(String listener) {
        return usedForRecords.contains(listener);
    }
}
