package io.flotilla.chaos.port.grpc;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.CallResult;
import io.flotilla.chaos.port.MemberListener;
import io.flotilla.chaos.port.MemberPort;
import io.flotilla.chaos.port.OutOfRange;
import io.flotilla.chaos.port.ReceivedRecord;
import io.flotilla.client.CommittedOffset;
import io.flotilla.client.GroupConsumer;
import io.flotilla.client.Position;
import io.flotilla.client.RebalanceListener;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.OffsetOutOfRange;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

final class GrpcMember implements MemberPort {
    private final GroupConsumer consumer;

    GrpcMember(GroupConsumer consumer) {
        this.consumer = consumer;
    }

    static RebalanceListener listening(MemberListener listener) {
        return new RebalanceListener() {
            @Override
            public void onAssigned(Set<TopicPartition> partitions) {
                listener.assigned(partitions(partitions));
            }

            @Override
            public void onRevoked(Set<TopicPartition> partitions) {
                listener.revoked(partitions(partitions));
            }

            @Override
            public void onLost(Set<TopicPartition> partitions) {
                listener.lost(partitions(partitions));
            }
        };
    }

    private static Set<PartitionName> partitions(Set<TopicPartition> partitions) {
        return partitions.stream().map(GrpcClientFactory::partitionName).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public OptionalInt generation() {
        return OptionalInt.empty();
    }

    @Override
    public CallResult<Long> position(PartitionName partition) {
        try {
            return CallResult.ok(consumer.position(GrpcClientFactory.partition(partition)));
        } catch (LogException | IllegalArgumentException failure) {
            return GrpcErrors.ofCall(failure);
        }
    }

    @Override
    public List<ReceivedRecord> poll(Duration timeout) throws OutOfRange {
        try {
            return GrpcReader.received(consumer.poll(timeout));
        } catch (OffsetOutOfRange outside) {
            throw GrpcReader.outOfRange(outside);
        } catch (LogException failure) {
            return List.of();
        }
    }

    @Override
    public void seek(PartitionName partition, long offset) {
        consumer.seek(GrpcClientFactory.partition(partition), Position.offset(offset));
    }

    @Override
    public CallResult<Boolean> commit(Map<PartitionName, Long> offsets) {
        try {
            consumer.commit(committed(offsets));
            return CallResult.ok(true);
        } catch (LogException failure) {
            return GrpcErrors.ofCall(failure);
        } catch (IllegalArgumentException notAssigned) {
            return CallResult.fail(notAssigned.toString());
        }
    }

    @Override
    public CompletableFuture<CallResult<Boolean>> commitAsync(Map<PartitionName, Long> offsets) {
        try {
            return consumer.commitAsync(committed(offsets))
                    .handle((done, failure) ->
                            failure == null ? CallResult.ok(true) : GrpcErrors.<Boolean>ofCall(failure));
        } catch (IllegalArgumentException notAssigned) {
            return CompletableFuture.completedFuture(CallResult.fail(notAssigned.toString()));
        }
    }

    private static Map<TopicPartition, CommittedOffset> committed(Map<PartitionName, Long> offsets) {
        Map<TopicPartition, CommittedOffset> all = new HashMap<>();
        offsets.forEach(
                (partition, offset) -> all.put(GrpcClientFactory.partition(partition), CommittedOffset.of(offset)));
        return all;
    }

    @Override
    public void close() {
        consumer.close();
    }
}
