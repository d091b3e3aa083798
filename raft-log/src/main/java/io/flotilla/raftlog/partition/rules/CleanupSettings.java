package io.flotilla.raftlog.partition.rules;

/**
 * The settings for segment rolling and compaction, with Kafka's meaning. Times are in milliseconds.
 *
 * @param segmentMillis a segment rolls this long after its first record was appended
 * @param dirtyRatioMin compaction is due when this fraction of the closed segments' bytes has never been compacted
 * @param lagMillisMin younger records are not compacted
 * @param lagMillisMax an older record makes compaction due, regardless of the dirty ratio
 * @param tombstoneMillis a tombstone is retained at least this long after its first compaction
 */
public record CleanupSettings(
        long segmentMillis,
        boolean compacted,
        double dirtyRatioMin,
        long lagMillisMin,
        long lagMillisMax,
        long tombstoneMillis) {
    /** Returns the age at which the active segment rolls. */
    public long rollMillis() {
        return compacted ? Math.min(segmentMillis, lagMillisMax) : segmentMillis;
    }
}
