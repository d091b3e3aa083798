package io.flotilla.chaos.port.kafka;

import static java.util.Objects.requireNonNull;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.AdminPort;
import io.flotilla.chaos.port.CallResult;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Adapts Kafka's admin client. Any broker may answer a request for a topic's settings, so {@link #describe} can be
 * stale.
 */
final class KafkaAdminPort implements AdminPort {
    private final Admin admin;

    KafkaAdminPort(Admin admin) {
        this.admin = admin;
    }

    @Override
    public CallResult<Boolean> create(String topic, int partitions, int replicas, Map<String, String> settings) {
        NewTopic wanted = new NewTopic(topic, partitions, (short) replicas).configs(settings);
        return done(admin.createTopics(List.of(wanted)).all());
    }

    @Override
    public CallResult<Boolean> delete(String topic) {
        return done(admin.deleteTopics(List.of(topic)).all());
    }

    @Override
    public CallResult<Boolean> alter(String topic, Map<String, String> settings) {
        Collection<AlterConfigOp> changes = settings.entrySet().stream()
                .map(setting -> new AlterConfigOp(
                        new ConfigEntry(setting.getKey(), setting.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        return done(
                admin.incrementalAlterConfigs(Map.of(resource(topic), changes)).all());
    }

    @Override
    public CallResult<Optional<Map<String, String>>> describe(String topic) {
        ConfigResource resource = resource(topic);
        try {
            var described = admin.describeConfigs(List.of(resource)).values();
            return CallResult.ok(Optional.of(
                    ownSettings(requireNonNull(described.get(resource)).get())));
        } catch (ExecutionException failure) {
            return KafkaErrors.cause(failure) instanceof UnknownTopicOrPartitionException
                    ? CallResult.ok(Optional.empty())
                    : KafkaErrors.ofCall(failure);
        } catch (InterruptedException interruption) {
            return interrupted();
        }
    }

    private static Map<String, String> ownSettings(Config config) {
        Map<String, String> own = new HashMap<>();
        config.entries().stream()
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .forEach(entry -> own.put(entry.name(), entry.value()));
        return own;
    }

    @Override
    public CallResult<Long> logStart(PartitionName partitionName) {
        return offset(partitionName, OffsetSpec.earliest());
    }

    @Override
    public CallResult<Long> logEnd(PartitionName partitionName) {
        return offset(partitionName, OffsetSpec.latest());
    }

    private CallResult<Long> offset(PartitionName partitionName, OffsetSpec which) {
        TopicPartition partition = KafkaClientFactory.partition(partitionName);
        return answer(admin.listOffsets(Map.of(partition, which)).partitionResult(partition))
                .map(found -> found.offset());
    }

    @Override
    public CallResult<Long> trim(PartitionName partitionName, long offset) {
        TopicPartition partition = KafkaClientFactory.partition(partitionName);
        var deletions = admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset)));
        return answer(requireNonNull(deletions.lowWatermarks().get(partition))).map(deleted -> deleted.lowWatermark());
    }

    @Override
    public CallResult<OptionalLong> committed(String group, PartitionName partitionName) {
        return answer(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                .map(all -> offsetOf(all.get(KafkaClientFactory.partition(partitionName))));
    }

    private static OptionalLong offsetOf(@Nullable OffsetAndMetadata committed) {
        return committed == null ? OptionalLong.empty() : OptionalLong.of(committed.offset());
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    static CallResult<Boolean> done(KafkaFuture<Void> future) {
        return answer(future.thenApply(nothing -> true));
    }

    static <T> CallResult<T> answer(KafkaFuture<T> future) {
        try {
            return CallResult.ok(future.get());
        } catch (ExecutionException failure) {
            return KafkaErrors.ofCall(failure);
        } catch (InterruptedException interruption) {
            return interrupted();
        }
    }

    private static <T> CallResult<T> interrupted() {
        Thread.currentThread().interrupt();
        return CallResult.info("interrupted");
    }
}
