package io.flotilla.client.typed;

import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Deserializes the records that a byte consumer has returned. At a partition's first unreadable record, it seeks back
 * to that record and returns the earlier records and those of other partitions; the next poll throws. Unless the
 * application seeks elsewhere, the record is then read and rejected again. A partition therefore never stalls silently,
 * and never blocks the others permanently.
 *
 * <p>Threading: confined to the thread that is using the consumer.
 */
final class DecodedPolls<K, V> {
    private final RecordDecoder<K, V> decoder;
    private final BiConsumer<TopicPartition, Position> seek;
    private final ArrayDeque<DeserializationException> failures = new ArrayDeque<>();

    /** @param seek seeks the underlying byte consumer */
    DecodedPolls(RecordDecoder<K, V> decoder, BiConsumer<TopicPartition, Position> seek) {
        this.decoder = decoder;
        this.seek = seek;
    }

    /** @throws DeserializationException if an earlier poll found an unreadable record; each is thrown once */
    void throwFailure() {
        DeserializationException failure = failures.poll();
        if (failure != null) {
            throw failure;
        }
    }

    /** Drops the pending failure of a partition after a seek. */
    void forget(TopicPartition partition) {
        failures.removeIf(failure -> failure.partition().equals(partition));
    }

    /** Drops the pending failures of all other partitions. */
    void retain(Set<TopicPartition> partitions) {
        failures.removeIf(failure -> !partitions.contains(failure.partition()));
    }

    /**
     * @throws DeserializationException if there is nothing to return but a failure
     */
    List<TypedConsumerRecord<K, V>> decode(List<ConsumerRecord> records) {
        List<TypedConsumerRecord<K, V>> decoded = new ArrayList<>(records.size());
        Set<TopicPartition> stopped = new HashSet<>();
        for (ConsumerRecord record : records) {
            if (!stopped.contains(record.partition())) {
                try {
                    decoded.add(decoder.decode(record));
                } catch (DeserializationException failure) {
                    stopped.add(record.partition());
                    seek.accept(record.partition(), Position.again(record));
                    failures.add(failure);
                }
            }
        }
        if (decoded.isEmpty()) {
            throwFailure();
        }
        return decoded;
    }
}
