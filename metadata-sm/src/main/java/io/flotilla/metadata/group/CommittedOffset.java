package io.flotilla.metadata.group;

/**
 * A group's committed offset for a partition.
 *
 * @param offset the next record to process, 0 or more
 * @param leaderEpoch the epoch of the last processed record; {@link #UNKNOWN_EPOCH} if the committer gave none
 * @param metadata arbitrary text from the committer
 * @param atMillis the cluster time of the commit, in milliseconds since the epoch
 */
public record CommittedOffset(long offset, int leaderEpoch, String metadata, long atMillis) {
    public static final int UNKNOWN_EPOCH = -1;
}
