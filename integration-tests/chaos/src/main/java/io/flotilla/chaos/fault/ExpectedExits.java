package io.flotilla.chaos.fault;

import java.util.HashMap;
import java.util.Map;

/**
 * Counts, per broker, the active faults that allow it to exit. While there is one, a failed start is expected too.
 *
 * <p>Threading: safe.
 */
public final class ExpectedExits {
    private final Map<Integer, Integer> reasons = new HashMap<>();

    synchronized void add(int broker) {
        reasons.merge(broker, 1, Integer::sum);
    }

    synchronized void remove(int broker) {
        reasons.computeIfPresent(broker, (id, count) -> count > 1 ? count - 1 : null);
    }

    synchronized boolean has(int broker) {
        return reasons.containsKey(broker);
    }
}
