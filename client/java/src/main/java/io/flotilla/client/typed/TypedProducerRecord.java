package io.flotilla.client.typed;

import io.flotilla.client.ProducerRecord;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.record.RecordHeader;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import lombok.With;
import org.jspecify.annotations.Nullable;

/**
 * A record to send, before serialization. Its components are those of {@link ProducerRecord}, which validates them when
 * the record is sent.
 */
public record TypedProducerRecord<K, V>(
        String topic,
        OptionalInt partition,
        @Nullable K key,
        @Nullable V value,
        @With List<RecordHeader> headers,
        OptionalLong timestampMillis) {
    public TypedProducerRecord {
        headers = List.copyOf(headers);
    }

    /** Creates a record whose partition is chosen by its key. */
    public static <K, V> TypedProducerRecord<K, V> of(String topic, @Nullable K key, @Nullable V value) {
        return new TypedProducerRecord<>(topic, OptionalInt.empty(), key, value, List.of(), OptionalLong.empty());
    }

    /** Creates a record for the given partition. */
    public static <K, V> TypedProducerRecord<K, V> of(TopicPartition partition, @Nullable K key, @Nullable V value) {
        return new TypedProducerRecord<>(
                partition.topic(), OptionalInt.of(partition.partition()), key, value, List.of(), OptionalLong.empty());
    }

    /**
     * @param newTimestampMillis milliseconds since the epoch, 0 or more
     */
    public TypedProducerRecord<K, V> withTimestamp(long newTimestampMillis) {
        return new TypedProducerRecord<>(topic, partition, key, value, headers, OptionalLong.of(newTimestampMillis));
    }
}
