package io.flotilla.broker.peer.state;

import io.flotilla.broker.disk.DiskTimes;
import io.flotilla.broker.internal.v1.GetBrokerStateResponse;
import java.time.Duration;
import java.util.OptionalInt;

/**
 * What a broker reports about itself to other brokers.
 *
 * @param acceptsLeadership whether it serves clients and has a healthy disk and network
 * @param fastPeer a broker that responds to it quickly
 */
public record BrokerState(boolean acceptsLeadership, DiskTimes disk, OptionalInt fastPeer) {
    /** Assumed of a broker that responds, but whose release does not report its state. */
    static final BrokerState OLDER_RELEASE = new BrokerState(true, DiskTimes.UNMEASURED, OptionalInt.empty());

    static BrokerState of(GetBrokerStateResponse response) {
        return new BrokerState(
                response.getAcceptsLeadership(),
                new DiskTimes(
                        Duration.ofNanos(response.getDiskDelayNanos()),
                        Duration.ofNanos(response.getDiskLatencyNanos())),
                response.hasFastPeerId() ? OptionalInt.of(response.getFastPeerId()) : OptionalInt.empty());
    }

    public GetBrokerStateResponse toResponse() {
        GetBrokerStateResponse.Builder response = GetBrokerStateResponse.newBuilder();
        fastPeer.ifPresent(response::setFastPeerId);
        return response.setAcceptsLeadership(acceptsLeadership)
                .setDiskDelayNanos(disk.delay().toNanos())
                .setDiskLatencyNanos(disk.latency().toNanos())
                .build();
    }
}
