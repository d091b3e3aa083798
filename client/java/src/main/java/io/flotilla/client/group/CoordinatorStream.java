package io.flotilla.client.group;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.transport.GroupRequests;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The state of one stream to the coordinator, and its heartbeats.
 *
 * <p>Pure except for the requests that it sends; confined to the {@link Membership}'s lock. Times are
 * {@link io.flotilla.protocol.time.LeaseClock} values.
 */
final class CoordinatorStream {
    final BrokerAddress broker;
    private final long sinceNanos;

    /** The send times of the unacknowledged heartbeats. It stays short, because an unresponsive stream is closed. */
    private final ArrayDeque<Long> heartbeatsNanos = new ArrayDeque<>();

    /** When the last heartbeat was sent. */
    private long heartbeatNanos;

    /** Null until the stream begins to open. */
    private @Nullable GroupRequests requests;

    private long lastResponseNanos;
    private boolean opened;

    CoordinatorStream(BrokerAddress broker, long nowNanos) {
        this.broker = broker;
        this.sinceNanos = nowNanos;
        this.lastResponseNanos = nowNanos;
    }

    /** The stream has begun to open. */
    void opening(GroupRequests begun) {
        requests = begun;
    }

    /** Returns the sender of requests; empty until the stream is open. */
    Optional<GroupRequests> requests() {
        return opened ? Optional.ofNullable(requests) : Optional.empty();
    }

    void cancel() {
        if (requests != null) {
            requests.cancel();
        }
    }

    /** Returns when the attempt to open it began. */
    long sinceNanos() {
        return sinceNanos;
    }

    void opened(long nowNanos) {
        opened = true;
        lastResponseNanos = nowNanos;
        heartbeatNanos = nowNanos; // opening counts as a heartbeat
    }

    /** Records a message from the coordinator. */
    void received(long nowNanos) {
        lastResponseNanos = nowNanos;
    }

    /**
     * Sends a heartbeat if the stream is open and the last one is old enough.
     *
     * @param intervalNanos this coordinator's heartbeat interval
     */
    void heartbeatIfDue(long nowNanos, long intervalNanos) {
        if (nowNanos - heartbeatNanos < intervalNanos) {
            return;
        }
        requests().ifPresent(open -> {
            heartbeatNanos = nowNanos;
            heartbeatsNanos.add(nowNanos);
            open.heartbeat();
        });
    }

    /** Records a heartbeat response. Returns when that heartbeat was sent; empty if none was outstanding. */
    OptionalLong heartbeatAcknowledged(long nowNanos) {
        @Nullable Long sentNanos = heartbeatsNanos.poll();
        if (sentNanos == null) {
            return OptionalLong.empty();
        }
        lastResponseNanos = nowNanos;
        return OptionalLong.of(sentNanos);
    }

    /**
     * Returns whether a message from the coordinator is overdue.
     *
     * @param openingNanosMax how long it may take to open the stream
     * @param silenceNanosMax how long the open stream may go without a message
     */
    boolean isSilent(long nowNanos, long openingNanosMax, long silenceNanosMax) {
        return opened ? nowNanos - lastResponseNanos > silenceNanosMax : nowNanos - sinceNanos > openingNanosMax;
    }
}
