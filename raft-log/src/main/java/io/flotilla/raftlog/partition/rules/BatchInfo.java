package io.flotilla.raftlog.partition.rules;

/**
 * The header fields of a batch that the rules use.
 *
 * @param producerId -1 for a batch without a producer, which is never a duplicate
 * @param producerEpoch increases when the producer restarts its sequence numbers
 * @param baseSequence the sequence number of the first record, 0 to 2^31 - 1
 * @param offsetCount the number of offsets and of sequence numbers that the batch takes, 1 or more
 * @param maxTimestamp as in {@link BatchMetadata}
 * @param anySequence whether the batch may have any sequence number, not only 0, if its producer is unknown
 * @param transaction the number of its transaction, 1 or more, or {@link #NO_TRANSACTION}
 * @param expectedEndOffset the only offset at which it may be appended, or {@link #ANY_END}
 * @param isGap whether it has offsets and no records
 */
public record BatchInfo(
        long producerId,
        short producerEpoch,
        int baseSequence,
        int offsetCount,
        long maxTimestamp,
        boolean anySequence,
        long transaction,
        long expectedEndOffset,
        boolean isGap) {
    public static final long NO_PRODUCER = -1;
    public static final long ANY_END = -1;
    public static final long NO_TRANSACTION = 0;

    /** Describes a batch with records and without a condition. */
    public BatchInfo(
            long producerId,
            short producerEpoch,
            int baseSequence,
            int offsetCount,
            long maxTimestamp,
            boolean anySequence,
            long transaction) {
        this(
                producerId,
                producerEpoch,
                baseSequence,
                offsetCount,
                maxTimestamp,
                anySequence,
                transaction,
                ANY_END,
                false);
    }

    /** Describes a batch outside of any transaction. */
    public BatchInfo(
            long producerId,
            short producerEpoch,
            int baseSequence,
            int offsetCount,
            long maxTimestamp,
            boolean anySequence) {
        this(producerId, producerEpoch, baseSequence, offsetCount, maxTimestamp, anySequence, NO_TRANSACTION);
    }

    /** Describes a batch of an entry from before feature level 5. */
    public BatchInfo(long producerId, short producerEpoch, int baseSequence, int offsetCount) {
        this(producerId, producerEpoch, baseSequence, offsetCount, BatchMetadata.NO_TIMESTAMP, false);
    }

    public BatchInfo {
        if (offsetCount < 1) {
            throw new IllegalArgumentException("a batch of " + offsetCount + " offsets");
        }
    }

    public boolean hasProducer() {
        return producerId != NO_PRODUCER;
    }

    boolean isTransactional() {
        return transaction != NO_TRANSACTION;
    }
}
