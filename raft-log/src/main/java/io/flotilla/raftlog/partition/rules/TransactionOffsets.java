package io.flotilla.raftlog.partition.rules;

/**
 * Where a partition's log has markers.
 *
 * @param lastMarker the offset of the latest marker, -1 if there was none
 * @param lastAbort the offset of the latest abort marker, -1 if there was none
 * @param recordsEnd the log has only markers, gaps and aborted or undecided records from this offset on; {@link #AT_LOG_END} if its
 *     last batch has records and is not transactional
 */
public record TransactionOffsets(long lastMarker, long lastAbort, long recordsEnd) {
    public static final long AT_LOG_END = Long.MAX_VALUE;
    public static final TransactionOffsets NONE = new TransactionOffsets(-1, -1, AT_LOG_END);

    TransactionOffsets withRecordsEnd(long offset) {
        return offset == recordsEnd ? this : new TransactionOffsets(lastMarker, lastAbort, offset);
    }
}
