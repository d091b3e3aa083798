package io.flotilla.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A transactional id and its latest transaction.
 *
 * @param openFor the time since the transaction began; empty unless it is open or being completed
 * @param partitions those of its partitions that the caller may describe; empty in a listing
 * @param groups the consumer groups of its offsets that the caller may describe; empty in a listing
 */
public record TransactionDescription(
        String id,
        TransactionState state,
        long producerId,
        int producerEpoch,
        Duration timeout,
        Optional<Duration> openFor,
        int partitionCount,
        List<TopicPartition> partitions,
        List<String> groups) {
    public TransactionDescription {
        partitions = List.copyOf(partitions);
        groups = List.copyOf(groups);
    }
}
