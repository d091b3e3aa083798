package io.flotilla.client.transport;

import io.flotilla.client.BrokerAddress;
import io.flotilla.protocol.v1.AppendAck;
import io.flotilla.protocol.v1.AppendOpened;
import io.flotilla.protocol.v1.GoAway;
import java.nio.ByteBuffer;

/**
 * One partition's lane of a multiplexed {@link AppendStream}. Its batches are sent to the partition's leader in order,
 * and get their responses in order, independently of other lanes.
 *
 * <p>Threading: the methods are confined to the producer's sender thread. The listener is called by network threads,
 * one call at a time.
 */
public final class AppendLane {
    private final AppendStream stream;
    private final int number;
    private final Listener listener;

    private final InFlightBytes inFlight = new InFlightBytes();

    /** Receives the broker's responses. Nothing follows {@code closed}. */
    public interface Listener {
        /** The broker leads the partition and accepts batches. */
        void opened(AppendOpened opened);

        void acknowledged(AppendAck ack);

        void rejected(long correlationId, Failure failure);

        void goAway(GoAway goAway);

        void closed(Failure failure);
    }

    AppendLane(AppendStream stream, int number, Listener listener) {
        this.stream = stream;
        this.number = number;
        this.listener = listener;
    }

    public BrokerAddress broker() {
        return stream.broker();
    }

    int number() {
        return number;
    }

    Listener listener() {
        return listener;
    }

    /** Returns whether a batch of this size may be sent without waiting for more responses. */
    public boolean hasCapacityFor(int batchBytes) {
        return inFlight.hasCapacityFor(batchBytes);
    }

    /**
     * Sends one batch.
     *
     * @param batch not copied; it must not change until its response arrives or the lane is closed
     */
    public void send(long correlationId, ByteBuffer batch) {
        inFlight.sent(batch.remaining());
        stream.send(this, correlationId, batch);
    }

    /** Closes the lane. Batches without a response have an unknown outcome. */
    public void close() {
        stream.closeLane(this);
    }

    /**
     * Returns whether the broker has sent anything since the given time, on any lane of the stream.
     *
     * @param nanos a {@link System#nanoTime} value
     */
    public boolean brokerRespondedSince(long nanos) {
        return stream.lastResponseNanos() - nanos > 0;
    }

    InFlightBytes inFlight() {
        return inFlight;
    }
}
