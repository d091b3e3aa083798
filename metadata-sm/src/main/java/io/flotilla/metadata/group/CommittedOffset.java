package io.flotilla.metadata.group;

import java.util.OptionalLong;

/**
 * A group's committed offset for a partition.
 *
 * @param offset the next record to process. A Kafka client may commit a negative one, which stands for no position
 * @param leaderEpoch the epoch of the last processed record; {@link #UNKNOWN_EPOCH} if the committer gave none
 * @param metadata arbitrary text from the committer
 * @param atMillis the cluster time of the commit, in milliseconds since the epoch
 * @param retentionMillis present if it expires by itself ({@link OffsetExpiry}): the period that its committer requested,
 *     or {@link #BROKER_RETENTION}
 */
public record CommittedOffset(
        long offset, int leaderEpoch, String metadata, long atMillis, OptionalLong retentionMillis) {
    public static final int UNKNOWN_EPOCH = -1;

    /** In place of the epoch, marks an offset that a mirror has copied. The epochs of its source mean nothing here. */
    public static final int COPIED = Integer.MIN_VALUE;

    /** Like {@link #COPIED}, for the final offset of a group that is about to start in this cluster. */
    public static final int MOVED = COPIED + 1;

    public static final long BROKER_RETENTION = -1;

    /** Creates an offset that expires with its group. */
    public CommittedOffset(long offset, int leaderEpoch, String metadata, long atMillis) {
        this(offset, leaderEpoch, metadata, atMillis, OptionalLong.empty());
    }

    public boolean isCopied() {
        return leaderEpoch == COPIED || leaderEpoch == MOVED;
    }

    /** Returns whether it says where to continue reading. */
    public boolean isPosition() {
        return offset >= 0;
    }
}
