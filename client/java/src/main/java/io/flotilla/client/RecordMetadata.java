package io.flotilla.client;

/**
 * The location of an acknowledged record, which is fsynced on a majority of the partition's replicas.
 *
 * @param offset the record's offset in its partition
 * @param timestampMillis the record's timestamp, in milliseconds since the epoch; the broker's time if the topic has
 *     {@code message.timestamp.type=LogAppendTime}
 * @param leaderEpoch the epoch of the leader that acknowledged it
 * @param duplicate whether an earlier attempt, whose response was lost, had already appended the record; it is stored
 *     once
 */
public record RecordMetadata(
        TopicPartition partition, long offset, long timestampMillis, int leaderEpoch, boolean duplicate) {}
