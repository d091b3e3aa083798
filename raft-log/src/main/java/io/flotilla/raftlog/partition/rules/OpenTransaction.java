package io.flotilla.raftlog.partition.rules;

/**
 * A transaction that has batches in a partition, and no marker yet.
 *
 * @param number the coordinator's number for it, which increases with each transaction of the producer
 * @param firstOffset the offset of its first record
 * @param endOffset the offset after its last record so far
 * @param startMillis the cluster time of its first batch, in milliseconds since the epoch
 */
public record OpenTransaction(
        long producerId, short epoch, long number, long firstOffset, long endOffset, long startMillis) {
    OpenTransaction endingAt(long offset) {
        return new OpenTransaction(producerId, epoch, number, firstOffset, offset, startMillis);
    }
}
