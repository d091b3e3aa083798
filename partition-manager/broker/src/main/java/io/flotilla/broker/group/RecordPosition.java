package io.flotilla.broker.group;

import io.flotilla.raftlog.partition.PartitionId;

/** The partition and offset of an existing or future record. */
public record RecordPosition(PartitionId partition, long offset) {}
