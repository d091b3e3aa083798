package io.flotilla.raftlog.index;

/**
 * The index entry of an abort marker, like one of Kafka's transaction index.
 *
 * @param firstOffset of the transaction's first record; the marker's offset if it has none
 * @param lastStableOffset every transaction with a record before this offset has its marker at or before this one
 * @param previousEnd the log has no other abort marker from this offset up to this one, so a reader can tell whether an
 *     entry is missing
 */
public record AbortedTransaction(
        long producerId, long firstOffset, long markerOffset, long lastStableOffset, long previousEnd) {}
