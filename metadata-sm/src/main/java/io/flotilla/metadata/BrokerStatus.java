package io.flotilla.metadata;

import lombok.With;

/**
 * Whether a broker currently accepts leaderships and replicas. A restart lifts the fence and changes nothing else.
 *
 * @param draining an operator wants no leaderships and no new replicas on it; its existing replicas stay
 * @param leaving a decommission is moving its replicas away; it gets no new replicas and no leaderships
 * @param diskFull its free space is below the reserve; leaderships and new replicas go elsewhere
 * @param fencedAtMillis the time of its last heartbeat or its graceful shutdown, in milliseconds since the epoch; 0 if
 *     it is not fenced
 */
public record BrokerStatus(
        @With boolean draining, @With boolean leaving, @With boolean diskFull, long fencedAtMillis) {
    public static final BrokerStatus IN_SERVICE = new BrokerStatus(false, false, false, 0);

    public boolean isFenced() {
        return fencedAtMillis != 0;
    }

    /** Whether new replicas may be placed there, and leaderships moved there. */
    public boolean isInService() {
        return !draining && !leaving && !diskFull && !isFenced();
    }

    /** @param sinceMillis 0 to unfence the broker */
    public BrokerStatus fencedSince(long sinceMillis) {
        return new BrokerStatus(draining, leaving, diskFull, sinceMillis);
    }
}
