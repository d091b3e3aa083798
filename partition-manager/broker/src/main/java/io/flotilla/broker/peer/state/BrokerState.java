package io.flotilla.broker.peer.state;

import io.flotilla.broker.disk.DiskTimes;
import io.flotilla.broker.internal.v1.GetBrokerStateResponse;
import java.time.Duration;

/**
 * What a broker reports about itself to other brokers.
 *
 * @param acceptsLeadership whether it serves clients and has a healthy disk
 */
public record BrokerState(boolean acceptsLeadership, DiskTimes disk) {
    /** Assumed of a broker that responds, but whose release does not report its state. */
    static final BrokerState OLDER_RELEASE = new BrokerState(true, DiskTimes.UNMEASURED);

    static BrokerState of(GetBrokerStateResponse response) {
        return new BrokerState(
                response.getAcceptsLeadership(),
                new DiskTimes(
                        Duration.ofNanos(response.getDiskDelayNanos()),
                        Duration.ofNanos(response.getDiskLatencyNanos())));
    }

    public GetBrokerStateResponse toResponse() {
        return GetBrokerStateResponse.newBuilder()
                .setAcceptsLeadership(acceptsLeadership)
                .setDiskDelayNanos(disk.delay().toNanos())
                .setDiskLatencyNanos(disk.latency().toNanos())
                .build();
    }
}
