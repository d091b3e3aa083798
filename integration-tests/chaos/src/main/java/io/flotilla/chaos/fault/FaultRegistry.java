package io.flotilla.chaos.fault;

import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * The kinds of faults that a cluster supports, each with its factory, and the reason for each kind that it does not.
 *
 * <p>Threading: filled before the run, by one thread.
 */
public final class FaultRegistry {
    private final Map<FaultId, FaultFactory> factories = new EnumMap<>(FaultId.class);
    private final Map<FaultId, String> reasons = new EnumMap<>(FaultId.class);

    /** Adds a kind, or replaces its factory. */
    public void put(FaultId id, FaultFactory maker) {
        factories.put(id, maker);
        reasons.remove(id);
    }

    /** Removes a kind, and records why it is not supported. */
    public void exclude(FaultId id, String reason) {
        factories.remove(id);
        reasons.put(id, reason);
    }

    public Set<FaultId> possible() {
        return factories.isEmpty() ? Set.of() : Collections.unmodifiableSet(EnumSet.copyOf(factories.keySet()));
    }

    /** @throws FaultException if the kind is not possible, and why, or a parameter is wrong */
    public Fault create(FaultSpec spec, long seed) {
        FaultFactory maker = factories.get(spec.id());
        if (maker == null) {
            throw new FaultException(spec.id() + " is not possible here: "
                    + reasons.getOrDefault(spec.id(), "this backend does not have it") + "; choose from "
                    + factories.keySet());
        }
        return maker.create(spec, seed);
    }
}
