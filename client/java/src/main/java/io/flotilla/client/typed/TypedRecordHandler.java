package io.flotilla.client.typed;

import java.util.List;

/** Processes the deserialized records that a {@link io.flotilla.client.ConsumerLoop} has read. */
@FunctionalInterface
public interface TypedRecordHandler<K, V> {
    /**
     * Processes these records, as {@link io.flotilla.client.RecordHandler#handle} does. If a poll includes an
     * unreadable record, its other records arrive in several calls.
     *
     * @param records at least one record; the records of each partition are in offset order
     * @throws Exception to end the loop; the records of the last poll are not committed
     */
    void handle(List<TypedConsumerRecord<K, V>> records) throws Exception;
}
