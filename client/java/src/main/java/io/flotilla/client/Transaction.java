package io.flotilla.client;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** An open transaction of a {@link TransactionalProducer}. Threading: thread-safe. */
public interface Transaction {
    /**
     * Like {@link Producer#send}. There is no need to wait for the future: the commit does, and if the record fails, the transaction is
     * aborted. The future completes when the record is stored, which does not mean that it will be committed.
     *
     * @throws IllegalStateException if the transaction has ended
     */
    CompletableFuture<RecordMetadata> send(ProducerRecord record);

    /**
     * Commits offsets with the transaction, for an application that assigns partitions itself. Members of a group use {@link
     * TransactionalProducer#process}, which also checks that they still own the partitions.
     *
     * @throws IllegalStateException if the transaction has ended
     */
    void commitOffsets(String group, Map<TopicPartition, CommittedOffset> offsets);
}
