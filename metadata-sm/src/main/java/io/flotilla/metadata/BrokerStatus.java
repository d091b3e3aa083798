package io.flotilla.metadata;

import lombok.With;

/**
 * What a broker is good for at present. A start of the broker does not change it, but for a fence, which it ends.
 *
 * @param draining       an operator wants no leaderships and no new replicas on it; those it has stay
 * @param leaving        a decommission takes its replicas away; it gets no new ones and no leaderships
 * @param diskFull       its disk has less room than the reserve: leaderships go elsewhere, and so do new replicas
 * @param fencedAtMillis since when it has not been heard of, or has been stopped in order, milliseconds since the epoch; 0
 *     while it runs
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

    /** @param sinceMillis 0 to end the fence */
    public BrokerStatus fencedSince(long sinceMillis) {
        return new BrokerStatus(draining, leaving, diskFull, sinceMillis);
    }
}
