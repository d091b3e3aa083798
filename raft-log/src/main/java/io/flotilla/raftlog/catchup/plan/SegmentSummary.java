package io.flotilla.raftlog.catchup.plan;

/**
 * The size and checksum of a prefix of a segment on some replica.
 *
 * @param baseOffset the offset of its first record, 0 or more
 * @param bytes the length of the prefix, 1 or more
 * @param crc CRC-32C of exactly those bytes
 * @param compaction the number of the compaction that wrote the segment, or 0; unless it is 0, the bytes can differ
 *     between replicas. A manifest stores it only in its checkpoint
 */
public record SegmentSummary(long baseOffset, int bytes, int crc, long compaction) {
    public SegmentSummary(long baseOffset, int bytes, int crc) {
        this(baseOffset, bytes, crc, 0);
    }

    public SegmentSummary {
        if (baseOffset < 0 || bytes < 1) {
            throw new IllegalArgumentException("no segment begins at offset " + baseOffset + " with " + bytes
                    + " bytes; offsets start at 0 and a segment has 1 byte or more");
        }
    }

    /** Tells whether both have the same base offset and were written by the same compaction, or by none. */
    public boolean isOfSameFile(SegmentSummary other) {
        return baseOffset == other.baseOffset && compaction == other.compaction;
    }
}
