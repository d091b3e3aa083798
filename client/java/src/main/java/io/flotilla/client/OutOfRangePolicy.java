package io.flotilla.client;

/**
 * What a consumer does when its next offset is no longer, or not yet, in the partition. If the topic was deleted and
 * recreated, every old offset is out of range, and both {@link #EARLIEST} and {@link #LATEST} continue at the new
 * topic's first record.
 */
public enum OutOfRangePolicy {
    /** {@link Consumer#poll} throws {@code OffsetOutOfRange}, so nothing is skipped silently. */
    FAIL,
    /** Continue at the log start offset, and log a warning. */
    EARLIEST,
    /** Continue at the high watermark, and log a warning. */
    LATEST
}
