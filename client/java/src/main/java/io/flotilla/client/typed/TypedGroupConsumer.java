package io.flotilla.client.typed;

import io.flotilla.client.CommittedOffset;
import io.flotilla.client.GroupConsumer;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.consumer.ExclusiveAccess;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link GroupConsumer} with deserializers. It wraps and owns a byte consumer. Undocumented methods have the contract
 * of {@link GroupConsumer}. An unreadable record does not count as processed until you seek past it.
 *
 * <p>Threading: the same as {@link GroupConsumer}.
 */
public final class TypedGroupConsumer<K, V> implements AutoCloseable {
    private final GroupConsumer consumer;
    private final DecodedPolls<K, V> polls;
    private final ExclusiveAccess thread = new ExclusiveAccess("the consumer");

    /** @param consumer the byte consumer, which this object then owns */
    public TypedGroupConsumer(GroupConsumer consumer, Deserializer<K> keys, Deserializer<V> values) {
        this.consumer = consumer;
        this.polls = new DecodedPolls<>(new RecordDecoder<>(keys, values), consumer::seek);
    }

    /**
     * See {@link GroupConsumer#poll}.
     *
     * @throws DeserializationException if a record cannot be deserialized, after all earlier records were returned.
     *     {@code poll} keeps throwing until you seek past the record
     */
    public List<TypedConsumerRecord<K, V>> poll(Duration timeout) {
        return exclusively(() -> {
            polls.throwFailure();
            return polls.decode(consumer.poll(timeout));
        });
    }

    public void subscribe(Collection<String> topics) {
        consumer.subscribe(topics);
    }

    public void subscribePattern(String topicPattern) {
        consumer.subscribePattern(topicPattern);
    }

    public Set<TopicPartition> assignment() {
        return consumer.assignment();
    }

    public void commit() {
        consumer.commit();
    }

    public CompletableFuture<Void> commitAsync() {
        return consumer.commitAsync();
    }

    public void commit(Map<TopicPartition, CommittedOffset> offsets) {
        consumer.commit(offsets);
    }

    public CompletableFuture<Void> commitAsync(Map<TopicPartition, CommittedOffset> offsets) {
        return consumer.commitAsync(offsets);
    }

    public Map<TopicPartition, CommittedOffset> committed(Collection<TopicPartition> partitions) {
        return consumer.committed(partitions);
    }

    public void seek(TopicPartition partition, Position position) {
        exclusively(() -> {
            consumer.seek(partition, position);
            polls.forget(partition);
            return null;
        });
    }

    public long position(TopicPartition partition) {
        return consumer.position(partition);
    }

    public OptionalLong highWatermark(TopicPartition partition) {
        return consumer.highWatermark(partition);
    }

    public OptionalLong lag(TopicPartition partition) {
        return consumer.lag(partition);
    }

    public void pause(Collection<TopicPartition> partitions) {
        consumer.pause(partitions);
    }

    public void resume(Collection<TopicPartition> partitions) {
        consumer.resume(partitions);
    }

    public Set<TopicPartition> paused() {
        return consumer.paused();
    }

    public void wakeup() {
        consumer.wakeup();
    }

    @Override
    public void close() {
        consumer.close();
    }

    private <T extends @Nullable Object> T exclusively(Supplier<T> action) {
        return thread.run(action);
    }
}
