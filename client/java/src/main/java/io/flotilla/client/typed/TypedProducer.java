package io.flotilla.client.typed;

import io.flotilla.client.Producer;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.RecordMetadata;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Producer} with serializers. It serializes keys and values on the calling thread, and delegates to the byte
 * producer that it wraps and owns.
 *
 * <p>Threading: the same as {@link Producer}, if the serializers are thread-safe.
 */
public final class TypedProducer<K, V> implements AutoCloseable {
    private final Producer producer;
    private final Serializer<K> keys;
    private final Serializer<V> values;

    /** @param producer the byte producer, which this object then owns */
    public TypedProducer(Producer producer, Serializer<K> keys, Serializer<V> values) {
        this.producer = producer;
        this.keys = keys;
        this.values = values;
    }

    /**
     * See {@link Producer#send}. If the record has no partition, the serialized key chooses it.
     *
     * @throws SerializationException if a serializer rejects the key or value; nothing is sent
     * @throws IllegalArgumentException if the record has no topic, or a negative partition or timestamp
     * @throws IllegalStateException if the producer is closed
     */
    public CompletableFuture<RecordMetadata> send(TypedProducerRecord<K, V> record) {
        return producer.send(new ProducerRecord(
                record.topic(),
                record.partition(),
                serialize(record.topic(), "key", keys, record.key()),
                serialize(record.topic(), "value", values, record.value()),
                record.headers(),
                record.timestampMillis()));
    }

    /** Like {@link #send(TypedProducerRecord)}, for a record without headers and with the current time. */
    public CompletableFuture<RecordMetadata> send(String topic, @Nullable K key, @Nullable V value) {
        return send(TypedProducerRecord.of(topic, key, value));
    }

    private static <T> byte @Nullable [] serialize(
            String topic, String part, Serializer<T> serializer, @Nullable T data) {
        if (data == null) {
            return null;
        }
        try {
            return serializer.serialize(topic, data);
        } catch (RuntimeException refused) { // a serializer may throw any unchecked exception
            throw new SerializationException(topic, part, refused);
        }
    }

    /** See {@link Producer#flush()}. */
    public void flush() {
        producer.flush();
    }

    /** See {@link Producer#close()}. */
    @Override
    public void close() {
        producer.close();
    }

    /** See {@link Producer#close(Duration)}. */
    public void close(Duration timeout) {
        producer.close(timeout);
    }
}
