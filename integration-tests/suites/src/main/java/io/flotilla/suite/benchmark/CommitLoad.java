package io.flotilla.suite.benchmark;

import io.flotilla.benchmarks.Latencies;
import io.flotilla.benchmarks.Pauses;
import io.flotilla.client.BrokerAddress;
import io.flotilla.protocol.v1.CommitOffsetsRequest;
import io.flotilla.protocol.v1.CommitOffsetsResponse;
import io.flotilla.protocol.v1.GroupServiceGrpc;
import io.flotilla.protocol.v1.GroupServiceGrpc.GroupServiceStub;
import io.flotilla.protocol.v1.OffsetToCommit;
import io.flotilla.protocol.v1.TopicPartition;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Many groups that commit offsets concurrently, each with one call in flight. They use bare gRPC stubs, so that the
 * result reflects the brokers rather than the client.
 *
 * <p>Threading: one thread starts, samples and closes the load.
 */
final class CommitLoad implements AutoCloseable {
    private static final Duration END_TIMEOUT = Duration.ofSeconds(10);

    private final List<ManagedChannel> channels;
    private final Map<String, Boolean> failures = new ConcurrentHashMap<>();
    private volatile Latencies latencies = new Latencies();
    private volatile boolean stopping;

    private CommitLoad(List<ManagedChannel> channels) {
        this.channels = channels;
    }

    static CommitLoad start(BrokerAddress broker, int connections, int groups, String topic, int offsets) {
        List<ManagedChannel> channels = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            channels.add(ManagedChannelBuilder.forAddress(broker.host(), broker.port())
                    .usePlaintext()
                    .build());
        }
        CommitLoad load = new CommitLoad(channels);
        for (int group = 0; group < groups; group++) {
            load
                    .new Group(
                            GroupServiceGrpc.newStub(channels.get(group % connections)),
                            request("group-" + group, topic, offsets))
                    .next();
        }
        return load;
    }

    private static CommitOffsetsRequest request(String group, String topic, int offsets) {
        CommitOffsetsRequest.Builder request = CommitOffsetsRequest.newBuilder().setGroup(group);
        for (int partition = 0; partition < offsets; partition++) {
            request.addOffsets(OffsetToCommit.newBuilder()
                    .setPartition(TopicPartition.newBuilder().setTopic(topic).setPartition(partition))
                    .setOffset(1));
        }
        return request.build();
    }

    /**
     * Waits for {@code time} and returns the latencies of the calls that completed meanwhile.
     *
     * @throws IllegalStateException if a call has failed
     */
    Latencies during(Duration time) {
        Latencies seen = new Latencies();
        latencies = seen;
        Pauses.of(time);
        latencies = new Latencies();
        if (!failures.isEmpty()) {
            throw new IllegalStateException("commits failed: " + failures.keySet());
        }
        return seen;
    }

    @Override
    public void close() {
        stopping = true;
        channels.forEach(ManagedChannel::shutdown);
        for (ManagedChannel channel : channels) {
            try {
                if (!channel.awaitTermination(END_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                    channel.shutdownNow();
                }
            } catch (InterruptedException interruption) {
                channel.shutdownNow();
                Thread.currentThread().interrupt();
            }
        }
    }

    /** One group, with one call in flight. A failed call stops the group and is reported. */
    private final class Group implements StreamObserver<CommitOffsetsResponse> {
        private final GroupServiceStub broker;
        private final CommitOffsetsRequest request;
        private volatile long sentNanos;

        Group(GroupServiceStub broker, CommitOffsetsRequest request) {
            this.broker = broker;
            this.request = request;
        }

        void next() {
            if (!stopping) {
                sentNanos = System.nanoTime();
                broker.commitOffsets(request, this);
            }
        }

        @Override
        public void onNext(CommitOffsetsResponse response) {
            response.getResultsList().stream()
                    .filter(result -> result.hasError())
                    .forEach(result -> failures.put(result.getError().getMessage(), true));
            latencies.add(System.nanoTime() - sentNanos);
        }

        @Override
        public void onError(Throwable failure) {
            if (!stopping) {
                failures.put(failure.toString(), true);
            }
        }

        @Override
        public void onCompleted() {
            next();
        }
    }
}
