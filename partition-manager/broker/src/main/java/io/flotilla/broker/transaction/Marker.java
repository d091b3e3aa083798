package io.flotilla.broker.transaction;

import io.flotilla.protocol.record.TransactionMarker;
import io.flotilla.raftlog.partition.PartitionId;

/**
 * A marker on its way to a partition.
 *
 * @param incarnation of the partition; a replica of another one must not take it
 * @param number of the transaction
 * @param backupRound the latest round of the backup that the coordinator knew after the transaction was decided, or 0
 */
public record Marker(
        PartitionId partition, int incarnation, TransactionMarker content, long number, long backupRound) {}
