package io.flotilla.metadata.transaction;

/** The limits that the rules enforce, so that no client can grow the state beyond what every voter can keep in memory. */
public final class TransactionLimits {
    public static final int IDS_MAX = 200_000;

    /** A transactional id in bytes of UTF-8: the longest string of Kafka's protocol. */
    public static final int ID_BYTES_MAX = Short.MAX_VALUE;

    /** Transactions that are open or being completed. */
    public static final int ACTIVE_MAX = 10_000;

    /** The partitions of one transaction, and also its groups and offsets together. */
    public static final int PARTITIONS_MAX = 10_000;

    /** The size of all ids and transactions in a snapshot. */
    public static final long BYTES_MAX = 32L << 20;

    /** No id is added above this size, so that a flood of new ones does not stop the transactions of the others. */
    public static final long NEW_ID_BYTES_MAX = 24L << 20;

    private TransactionLimits() {}
}
