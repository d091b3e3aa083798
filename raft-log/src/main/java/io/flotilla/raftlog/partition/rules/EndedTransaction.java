package io.flotilla.raftlog.partition.rules;

/**
 * A producer's latest marker in a partition.
 *
 * @param number as in {@link OpenTransaction}
 * @param atMillis the cluster time of the marker, in milliseconds since the epoch
 */
public record EndedTransaction(long producerId, short epoch, long number, int coordinatorEpoch, long atMillis) {}
