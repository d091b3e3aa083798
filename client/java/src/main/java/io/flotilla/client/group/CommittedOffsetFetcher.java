package io.flotilla.client.group;

import io.flotilla.client.CommittedOffset;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.transport.WirePartition;
import io.flotilla.protocol.v1.FetchOffsetsRequest;
import io.flotilla.protocol.v1.GroupServiceGrpc;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Fetches a group's committed offsets from the coordinator.
 *
 * <p>Threading: thread-safe; futures complete on the client's event loop.
 */
final class CommittedOffsetFetcher {
    private final String group;
    private final CoordinatorCalls calls;
    private final Duration timeout;

    CommittedOffsetFetcher(String group, CoordinatorCalls calls, Duration timeout) {
        this.group = group;
        this.calls = calls;
        this.timeout = timeout;
    }

    /** Partitions without a committed offset are omitted. */
    CompletableFuture<Map<TopicPartition, CommittedOffset>> of(Collection<TopicPartition> partitions) {
        if (partitions.isEmpty()) { // an empty request would mean all partitions
            return CompletableFuture.completedFuture(Map.of());
        }
        return fetch(request(partitions), one -> true);
    }

    private FetchOffsetsRequest request(Collection<TopicPartition> partitions) {
        FetchOffsetsRequest.Builder request = FetchOffsetsRequest.newBuilder().setGroup(group);
        partitions.forEach(partition -> request.addPartitions(WirePartition.toProto(partition)));
        return request.build();
    }

    /** Fetches the offsets for exactly these topic ids, since a topic may have been recreated. It waits for transactions that
     * have offsets of them. */
    CompletableFuture<Map<TopicPartition, CommittedOffset>> of(Map<TopicPartition, Assignment.Ownership> ownerships) {
        return fetch(
                request(ownerships.keySet()).toBuilder().setRequireStable(true).build(), one -> {
                    Assignment.Ownership ownership = ownerships.get(WirePartition.fromProto(one.getPartition()));
                    return ownership != null && ownership.topicId().equals(one.getTopicId());
                });
    }

    /** Fetches all of the group's offsets. */
    CompletableFuture<Map<TopicPartition, CommittedOffset>> all() {
        return fetch(FetchOffsetsRequest.newBuilder().setGroup(group).build(), one -> true);
    }

    private CompletableFuture<Map<TopicPartition, CommittedOffset>> fetch(
            FetchOffsetsRequest request, Predicate<io.flotilla.protocol.v1.CommittedOffset> wanted) {
        return calls.call(GroupServiceGrpc.getFetchOffsetsMethod(), request, timeout)
                .thenApply(response -> {
                    Map<TopicPartition, CommittedOffset> offsets = new TreeMap<>();
                    response.getOffsetsList().stream()
                            .filter(wanted)
                            .forEach(one -> offsets.put(
                                    WirePartition.fromProto(one.getPartition()), CommittedOffsetFetcher.of(one)));
                    return offsets;
                });
    }

    private static CommittedOffset of(io.flotilla.protocol.v1.CommittedOffset one) {
        return new CommittedOffset(
                one.getOffset(),
                one.hasLeaderEpoch() ? OptionalInt.of(one.getLeaderEpoch()) : OptionalInt.empty(),
                one.getMetadata());
    }
}
