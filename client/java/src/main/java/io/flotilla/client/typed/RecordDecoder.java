package io.flotilla.client.typed;

import io.flotilla.client.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Deserializes a record's key and value. */
record RecordDecoder<K, V>(Deserializer<K> keys, Deserializer<V> values) {
    /** @throws DeserializationException if a deserializer rejects its bytes */
    TypedConsumerRecord<K, V> decode(ConsumerRecord record) {
        return new TypedConsumerRecord<>(
                record.partition(),
                record.offset(),
                record.timestampMillis(),
                decode(record, "key", keys, record.key()),
                decode(record, "value", values, record.value()),
                record.headers());
    }

    private static <T> @Nullable T decode(
            ConsumerRecord record, String part, Deserializer<T> deserializer, byte @Nullable [] data) {
        if (data == null) {
            return null;
        }
        try {
            return deserializer.deserialize(record.partition().topic(), data);
        } catch (RuntimeException refused) { // a deserializer may throw any unchecked exception
            throw new DeserializationException(record, part, refused);
        }
    }
}
