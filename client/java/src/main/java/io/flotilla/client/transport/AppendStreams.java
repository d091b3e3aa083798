package io.flotilla.client.transport;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;

/**
 * The append streams of one producer: one to each broker that leads its partitions, and one more for every 500
 * partitions there.
 *
 * <p>Threading: confined to the producer's sender thread.
 */
public final class AppendStreams {
    /**
     * Brokers allow {@code append.stream.partitions.max} lanes, at least 1,000. A closed lane counts there until its
     * last response, and the partition may have a new lane by then.
     */
    private static final int LANES_PER_STREAM_MAX = 500;

    private final Channels channels;
    private final String transactionalId;
    private final EventLoop senderThread;
    private final List<AppendStream> streams = new ArrayList<>();

    /** @param transactionalId empty for a producer without one */
    public AppendStreams(Channels channels, String transactionalId, EventLoop senderThread) {
        this.senderThread = senderThread;
        this.transactionalId = transactionalId;
        this.channels = channels;
    }

    /**
     * Opens a partition's lane asynchronously, and reports the result to the listener.
     *
     * @param topicId the id of the intended topic, in case the topic has been recreated
     * @throws io.flotilla.protocol.error.LogException BROKER_NOT_AVAILABLE if the client is closed
     */
    public AppendLane open(
            BrokerAddress broker, TopicPartition partition, String topicId, AppendLane.Listener listener) {
        streams.removeIf(stream -> !stream.isOpen());
        return streamTo(broker).open(WirePartition.toProto(partition, topicId), listener);
    }

    private AppendStream streamTo(BrokerAddress broker) {
        for (AppendStream stream : streams) {
            if (stream.broker().equals(broker) && stream.lanes() < LANES_PER_STREAM_MAX) {
                return stream;
            }
        }
        AppendStream further =
                new AppendStream(broker, channels.forStream(broker), transactionalId, senderThread::execute);
        streams.add(further);
        return further;
    }

    /**
     * Closes all lanes to a broker that has stopped responding, and reconnects, because the connection may be
     * half-open.
     */
    public void abort(BrokerAddress broker) {
        channels.reconnect(broker);
        for (AppendStream stream : List.copyOf(streams)) {
            if (stream.broker().equals(broker)) {
                stream.abort(Failure.of(ErrorCode.TIMEOUT, "broker " + broker + " did not respond"));
                streams.remove(stream);
            }
        }
    }
}
