package io.flotilla.raftlog.catchup.plan;

/**
 * The catch-up action for one segment.
 *
 * @param reusedBytes the length of the local file's prefix that is reused
 * @param bytes the final size, 0 to delete the segment
 * @param crc the expected CRC-32C
 */
public record SegmentStep(Action action, long baseOffset, int reusedBytes, int bytes, int crc) {
    /** The action on the local file. */
    public enum Action {
        /** The file is already correct. */
        KEEP,
        /**
         * A prefix of the file is, or may be, correct; the rest is fetched. If nothing is left to fetch, it is only
         * truncated.
         */
        EXTEND,
        /** The file is missing or differs, and is fetched in full. */
        FETCH,
        /** The file is no longer needed. */
        DELETE
    }

    static SegmentStep keep(SegmentSummary wanted) {
        return new SegmentStep(Action.KEEP, wanted.baseOffset(), wanted.bytes(), wanted.bytes(), wanted.crc());
    }

    static SegmentStep extend(SegmentSummary wanted, int reusedBytes) {
        return new SegmentStep(Action.EXTEND, wanted.baseOffset(), reusedBytes, wanted.bytes(), wanted.crc());
    }

    static SegmentStep fetch(SegmentSummary wanted) {
        return new SegmentStep(Action.FETCH, wanted.baseOffset(), 0, wanted.bytes(), wanted.crc());
    }

    static SegmentStep delete(LocalSegment local) {
        return new SegmentStep(Action.DELETE, local.baseOffset(), 0, 0, 0);
    }

    /** Returns the step to take after the local prefix has turned out to differ. */
    public SegmentStep asFullFetch() {
        return new SegmentStep(Action.FETCH, baseOffset, 0, bytes, crc);
    }

    /** Returns the wanted segment of any step but a deletion. */
    public SegmentSummary wanted() {
        return new SegmentSummary(baseOffset, bytes, crc);
    }

    public int bytesToFetch() {
        return bytes - reusedBytes;
    }
}
