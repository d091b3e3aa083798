package io.flotilla.raftlog.segment;

/**
 * A range of a segment that holds whole batches, which need not be committed.
 *
 * @param baseOffset the offset of its first record
 * @param endOffset the offset after its last record
 * @param crc the CRC-32C of its bytes
 */
public record Extent(long segmentBase, int position, int bytes, long baseOffset, long endOffset, int crc) {
    /** Returns the position after its last byte. */
    public int end() {
        return position + bytes;
    }

    public boolean startsAt(LogEnd end) {
        return end.activeBase() == segmentBase && end.activeBytes() == position && end.endOffset() == baseOffset;
    }
}
