package io.flotilla.raftlog.partition.rules;

/**
 * These settings say when a partition's segments end and when it is compacted; they mean what Kafka's do. Times are milliseconds.
 *
 * @param segmentMillis a segment ends when its first record was appended so long ago
 * @param dirtyRatioMin compaction is due when this share of the closed segments' bytes was never compacted
 * @param lagMillisMin younger records are left alone
 * @param lagMillisMax an older record makes compaction due, whatever the share
 * @param tombstoneMillis a tombstone stays at least so long after its first compaction
 */
public record CleanupSettings(
        long segmentMillis,
        boolean compacted,
        double dirtyRatioMin,
        long lagMillisMin,
        long lagMillisMax,
        long tombstoneMillis) {
    /** Returns the age at which the last segment ends. */
    public long rollMillis() {
        return compacted ? Math.min(segmentMillis, lagMillisMax) : segmentMillis;
    }
}
