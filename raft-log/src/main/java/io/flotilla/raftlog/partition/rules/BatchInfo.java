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
 */
public record BatchInfo(
        long producerId,
        short producerEpoch,
        int baseSequence,
        int offsetCount,
        long maxTimestamp,
        boolean anySequence) {
    public static final long NO_PRODUCER = -1;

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
}
