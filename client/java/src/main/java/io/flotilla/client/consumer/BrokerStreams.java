package io.flotilla.client.consumer;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.ConsumerSettings;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.metrics.ConsumerMetrics;
import io.flotilla.client.transport.Channels;
import io.flotilla.client.transport.Failure;
import io.flotilla.client.transport.ReadStream;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.v1.GoAway;
import io.flotilla.protocol.v1.ReadHeartbeat;
import io.flotilla.protocol.v1.RecordChunk;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A consumer's read streams, one per broker. A stream is opened for the first cursor that needs it, and closed when it
 * serves no cursor, fails or stops responding.
 *
 * <p>Confined to the {@link Fetcher}'s lock, under which the loop delivers the responses.
 */
final class BrokerStreams {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerStreams.class);

    private final Channels channels;
    private final ConsumerSettings settings;
    private final FetchLoop loop;
    private final FetchErrorHandler errors;
    private final ConsumerMetrics metrics;
    private final Consumer<BufferedChunk> arrived;
    private final Map<BrokerAddress, BrokerStream> streams = new HashMap<>();
    private long lastAssignmentId;

    /**
     * @param errors handles the cursors of a failed stream
     * @param arrived buffers a chunk
     */
    BrokerStreams(
            Channels channels,
            ConsumerSettings settings,
            FetchLoop loop,
            FetchErrorHandler errors,
            ConsumerMetrics metrics,
            Consumer<BufferedChunk> arrived) {
        this.channels = channels;
        this.settings = settings;
        this.loop = loop;
        this.errors = errors;
        this.metrics = metrics;
        this.arrived = arrived;
    }

    /** Attaches the cursor to the leader's stream, for this topic id. Returns false if the client is closed. */
    boolean attach(Cursor cursor, String topicId, BrokerAddress leader, long nowNanos) {
        BrokerStream stream = streams.get(leader);
        if (stream == null) {
            try {
                stream = open(leader, nowNanos);
            } catch (LogException clientClosed) {
                return false;
            }
            streams.put(leader, stream);
        }
        stream.attach(cursor, topicId, ++lastAssignmentId);
        return true;
    }

    private BrokerStream open(BrokerAddress broker, long nowNanos) {
        return new BrokerStream(
                broker,
                settings.prefetchBytes(),
                nowNanos,
                opening -> ReadStream.open(channels, broker, settings, new Events(opening)));
    }

    /** Closes the streams whose expected message is overdue. */
    void closeSilent(long nowNanos, long silenceMaxNanos) {
        for (BrokerStream stream : List.copyOf(streams.values())) {
            if (stream.isSilent(nowNanos, silenceMaxNanos)) {
                LOG.info("broker stopped responding broker={}", stream.broker);
                closeFailed(stream, Failure.of(ErrorCode.TIMEOUT, "broker " + stream.broker + " stopped responding"));
                channels.reconnect(stream.broker);
            }
        }
    }

    void closeIdle() {
        for (BrokerStream stream : List.copyOf(streams.values())) {
            if (stream.isIdle()) {
                streams.remove(stream.broker, stream);
                stream.close();
            }
        }
    }

    void close() {
        streams.values().forEach(BrokerStream::close);
        streams.clear();
    }

    private void closeFailed(BrokerStream stream, Failure failure) {
        streams.remove(stream.broker, stream);
        stream.close().forEach(cursor -> errors.brokerFailed(cursor, stream.broker, failure));
    }

    // ---- responses

    /** Passes the stream's events to the loop, in order. */
    private final class Events implements ReadStream.Listener {
        private final BrokerStream stream;

        Events(BrokerStream stream) {
            this.stream = stream;
        }

        @Override
        public void opened() {
            loop.execute(() -> {
                if (!stream.isClosed()) {
                    LOG.debug("read stream opened broker={}", stream.broker);
                    stream.opened(System.nanoTime());
                }
            });
        }

        @Override
        public void chunk(RecordChunk chunk) {
            loop.execute(() -> {
                metrics.received(chunk.getBatches().size());
                stream.received(chunk, System.nanoTime()).ifPresent(arrived);
            });
        }

        @Override
        public void heartbeat(ReadHeartbeat heartbeat) {
            loop.execute(() -> stream.heartbeat(heartbeat, System.nanoTime()));
        }

        @Override
        public void ended(TopicPartition partition, long assignmentId, Failure failure) {
            loop.execute(() -> stream.ended(partition, assignmentId, System.nanoTime())
                    .ifPresent(cursor -> {
                        errors.ended(cursor, stream.broker, failure);
                        loop.reconcile();
                    }));
        }

        @Override
        public void goAway(GoAway goAway) {
            loop.execute(() -> {
                LOG.debug("received GoAway broker={} reason={}", stream.broker, goAway.getReason());
                onClosed(Failure.of(ErrorCode.BROKER_NOT_AVAILABLE, goAway.getMessage()));
            });
        }

        @Override
        public void closed(Failure failure) {
            loop.execute(() -> onClosed(failure));
        }

        private void onClosed(Failure failure) {
            if (!stream.isClosed()) {
                LOG.debug(
                        "read stream lost broker={} cause={}",
                        stream.broker,
                        failure.cause().getMessage());
                closeFailed(stream, failure);
                loop.reconcile();
            }
        }
    }
}
