package io.flotilla.chaos.port.grpc;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.AdminPort;
import io.flotilla.chaos.port.CallResult;
import io.flotilla.client.Admin;
import io.flotilla.client.CommittedOffset;
import io.flotilla.client.NewTopic;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

final class GrpcAdmin implements AdminPort {
    /** A setting that no workload gives to topics that are described. */
    private static final String NEVER_SET = "max.message.bytes";

    private final Admin admin;

    GrpcAdmin(Admin admin) {
        this.admin = admin;
    }

    @Override
    public CallResult<Boolean> create(String topic, int partitions, int replicas, Map<String, String> settings) {
        return call(() -> {
            admin.createTopic(new NewTopic(topic, partitions, replicas, settings));
            return true;
        });
    }

    @Override
    public CallResult<Boolean> delete(String topic) {
        return call(() -> {
            admin.deleteTopicNow(topic);
            return true;
        });
    }

    @Override
    public CallResult<Boolean> alter(String topic, Map<String, String> settings) {
        return call(() -> {
            admin.alterTopicConfig(topic, settings, List.of());
            return true;
        });
    }

    /**
     * A broker's description of a topic may be stale. An alter that changes nothing goes through the metadata group
     * instead, and returns the current settings.
     */
    @Override
    public CallResult<Optional<Map<String, String>>> describe(String topic) {
        try {
            return CallResult.ok(Optional.of(
                    admin.alterTopicConfig(topic, Map.of(), List.of(NEVER_SET)).config()));
        } catch (LogException failure) {
            return GrpcErrors.is(failure, ErrorCode.UNKNOWN_TOPIC)
                    ? CallResult.ok(Optional.empty())
                    : GrpcErrors.ofCall(failure);
        }
    }

    @Override
    public CallResult<Long> logStart(PartitionName partitionName) {
        return offset(partitionName, Position.beginning());
    }

    @Override
    public CallResult<Long> logEnd(PartitionName partitionName) {
        return offset(partitionName, Position.end());
    }

    private CallResult<Long> offset(PartitionName partitionName, Position position) {
        TopicPartition partition = GrpcClientFactory.partition(partitionName);
        return call(() -> {
            Long offset = admin.listOffsets(Map.of(partition, position)).get(partition);
            if (offset == null) {
                throw new IllegalStateException("no offset of " + partitionName + " in the response");
            }
            return offset;
        });
    }

    @Override
    public CallResult<Long> trim(PartitionName partitionName, long offset) {
        return call(() -> admin.trim(GrpcClientFactory.partition(partitionName), offset));
    }

    @Override
    public CallResult<OptionalLong> committed(String group, PartitionName partitionName) {
        return call(() -> {
            CommittedOffset committed = admin.groups().committed(group).get(GrpcClientFactory.partition(partitionName));
            return committed == null ? OptionalLong.empty() : OptionalLong.of(committed.offset());
        });
    }

    private static <T> CallResult<T> call(Supplier<T> call) {
        try {
            return CallResult.ok(call.get());
        } catch (LogException failure) {
            return GrpcErrors.ofCall(failure);
        }
    }
}
