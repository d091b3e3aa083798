package io.flotilla.broker.fetch;

import io.flotilla.raftlog.partition.Partition;

/** Which records of transactions a reader gets; Kafka's {@code isolation.level}. */
public enum Isolation {
    /** Those of committed transactions, up to the last stable offset. */
    READ_COMMITTED,
    /** All, up to the high watermark. */
    READ_UNCOMMITTED;

    public static Isolation of(boolean readUncommitted) {
        return readUncommitted ? READ_UNCOMMITTED : READ_COMMITTED;
    }

    /** Returns where the log ends for such a reader. */
    public long endOf(Partition partition) {
        return this == READ_COMMITTED ? partition.lastStableOffset() : partition.highWatermark();
    }
}
