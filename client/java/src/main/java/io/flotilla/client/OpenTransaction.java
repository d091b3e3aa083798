package io.flotilla.client;

import java.time.Duration;
import java.util.Optional;

/**
 * The oldest open transaction of a partition. Readers of committed records do not get past its first offset.
 *
 * @param id empty if the coordinator does not know the transaction, or the caller may not describe the id
 * @param openFor the time since its first record was appended
 */
public record OpenTransaction(
        TopicPartition partition, Optional<String> id, long producerId, long firstOffset, Duration openFor) {}
