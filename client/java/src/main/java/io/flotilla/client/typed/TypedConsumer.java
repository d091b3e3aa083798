package io.flotilla.client.typed;

import io.flotilla.client.Consumer;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.consumer.ExclusiveAccess;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Consumer} with deserializers. It wraps and owns a byte consumer. Undocumented methods have the contract of
 * {@link Consumer}.
 *
 * <p>Threading: the same as {@link Consumer}.
 */
public final class TypedConsumer<K, V> implements AutoCloseable {
    private final Consumer consumer;
    private final DecodedPolls<K, V> polls;
    private final ExclusiveAccess thread = new ExclusiveAccess("the consumer");

    /** @param consumer the byte consumer, which this object then owns */
    public TypedConsumer(Consumer consumer, Deserializer<K> keys, Deserializer<V> values) {
        this.consumer = consumer;
        this.polls = new DecodedPolls<>(new RecordDecoder<>(keys, values), consumer::seek);
    }

    /**
     * See {@link Consumer#poll}.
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

    public void assign(Collection<TopicPartition> partitions, Position start) {
        exclusively(() -> {
            consumer.assign(partitions, start);
            polls.retain(Set.copyOf(partitions));
            return null;
        });
    }

    public void assign(Collection<TopicPartition> partitions) {
        assign(partitions, Position.beginning());
    }

    public Set<TopicPartition> assignment() {
        return consumer.assignment();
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

    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        return consumer.endOffsets(partitions);
    }

    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions) {
        return consumer.beginningOffsets(partitions);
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
