package io.flotilla.client;

import java.time.Instant;
import java.util.Optional;

/**
 * Whether a broker can currently take leadership and new replicas, and if not, why.
 *
 * @param draining an operator has drained it: it gets no leadership and no new replicas, and keeps its existing ones
 * @param leaving it is being decommissioned
 * @param diskFull its free disk space is below its reserve, so leadership and new replicas go to other brokers
 * @param fencedSince since when it has been stopped or has sent no heartbeat; empty while it is running
 */
public record BrokerAvailability(boolean draining, boolean leaving, boolean diskFull, Optional<Instant> fencedSince) {
    public static final BrokerAvailability IN_SERVICE = new BrokerAvailability(false, false, false, Optional.empty());

    /** Returns whether it takes leadership and new replicas. */
    public boolean isInService() {
        return !draining && !leaving && !diskFull && fencedSince.isEmpty();
    }
}
