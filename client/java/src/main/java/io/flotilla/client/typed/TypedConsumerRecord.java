package io.flotilla.client.typed;

import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.record.RecordHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A committed record with a deserialized key and value.
 *
 * @param offset its offset in its partition
 * @param timestampMillis milliseconds since the epoch
 * @param key null if the producer set none
 * @param value null if the producer set none
 * @param headers in the producer's order
 */
public record TypedConsumerRecord<K, V>(
        TopicPartition partition,
        long offset,
        long timestampMillis,
        @Nullable K key,
        @Nullable V value,
        List<RecordHeader> headers) {}
