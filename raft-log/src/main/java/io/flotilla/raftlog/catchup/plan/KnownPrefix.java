package io.flotilla.raftlog.catchup.plan;

/**
 * The end of the committed records that a lagging replica has. Unless a partition is compacted, all replicas have the
 * same bytes up to there, so a catch-up neither reads nor copies them.
 *
 * @param segmentBase the base offset of the segment in which it ends
 * @param bytes the size of that segment up to there
 * @param endOffset the offset after its last record
 */
public record KnownPrefix(long segmentBase, int bytes, long endOffset) {
    public static final KnownPrefix NONE = new KnownPrefix(0, 0, 0);

    public KnownPrefix {
        if (segmentBase < 0 || bytes < 0 || endOffset < segmentBase) {
            throw new IllegalArgumentException("no log ends at offset " + endOffset + " with a last segment from "
                    + segmentBase + " of " + bytes + " bytes");
        }
    }

    public boolean isNone() {
        return endOffset == 0;
    }

    /** Returns whether a segment lies before the one in which the prefix ends. */
    public boolean covers(long baseOffset) {
        return baseOffset < segmentBase;
    }

    /** Returns the position at which the prefix ends within a segment, or 0 if it does not end there. */
    public int endIn(long baseOffset) {
        return baseOffset == segmentBase ? bytes : 0;
    }
}
