package io.flotilla.client.consumer;

import com.google.protobuf.ByteString;
import io.flotilla.client.BrokerAddress;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.transport.RetrySchedule;
import io.flotilla.client.transport.WirePartition;
import io.flotilla.protocol.time.Backoff;
import io.flotilla.protocol.v1.RecordChunk;
import java.time.Duration;

/** Fixtures for the tests of a fetcher's components: a manual clock, partitions and chunks. */
final class FetchFixtures {
    static final TopicPartition P0 = new TopicPartition("orders", 0);
    static final TopicPartition P1 = new TopicPartition("orders", 1);
    static final BrokerAddress BROKER = new BrokerAddress("broker-1", 9094);

    /** Pause before the first retry; the next ones double it. */
    static final long RETRY_NANOS = Duration.ofMillis(50).toNanos();

    /** Bytes that a stream of {@link #stream} may have sent and not got back. */
    static final int WINDOW_BYTES = 1_000;

    private FetchFixtures() {}

    static Cursor cursor(TopicPartition partition, Position start) {
        return new Cursor(partition, StartPosition.at(start), schedule(), 0);
    }

    /** Without chance: always the shortest pause that the schedule allows, half of its range. */
    static RetrySchedule schedule() {
        return new RetrySchedule(new Backoff(Duration.ofMillis(100), Duration.ofSeconds(10)), () -> 0);
    }

    /** Open and granted its window. */
    static BrokerStream stream(RecordingBroker broker) {
        BrokerStream stream = new BrokerStream(BROKER, WINDOW_BYTES, 0, opening -> broker);
        stream.opened(0);
        broker.takeRequests();
        return stream;
    }

    /** Bytes that lead up to an offset, at the end of the partition. */
    static RecordChunk chunk(TopicPartition partition, long assignmentId, long nextOffset, int bytes) {
        return RecordChunk.newBuilder()
                .setPartition(WirePartition.toProto(partition))
                .setAssignmentId(assignmentId)
                .setNextOffset(nextOffset)
                .setHighWatermark(nextOffset)
                .setBatches(ByteString.copyFrom(new byte[bytes]))
                .build();
    }
}
