package io.flotilla.raftlog.index;

/**
 * An entry of the sparse index: a batch that can be found without reading the log before it.
 *
 * @param offset the base offset of the batch
 * @param segmentBase the base offset of its segment
 * @param position its byte position in that segment
 * @param maxTimestampBefore the largest timestamp of all earlier batches, or {@link #NONE_BEFORE} if there are none
 */
public record IndexEntry(long offset, long segmentBase, int position, long maxTimestampBefore) {
    public static final long NONE_BEFORE = Long.MIN_VALUE;
}
