package io.flotilla.raftlog.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The encoding of archived ranges in entries, checkpoints and pages. Integers are big-endian.
 *
 * <table>
 * <caption>A list of ranges</caption>
 * <tr><th>Bytes</th><th>Field</th></tr>
 * <tr><td>4</td><td>number of ranges, then for each:</td></tr>
 * <tr><td>2, 2, n</td><td>bytes that its key shares with the previous key, bytes of the rest, the rest in UTF-8</td></tr>
 * <tr><td>1, 8, 8, 8, 4, 8, 8</td><td>the other components of {@link ArchivedRange}</td></tr>
 * </table>
 *
 * <p>An {@link ArchivedLog} is its four numbers (8 each) and its list.
 */
public final class ArchivedLogFormat {
    private static final int RANGE_BYTES = 49;

    private ArchivedLogFormat() {}

    public static ByteBuffer encode(ArchivedLog log) {
        ByteBuffer ranges = encode(log.ranges());
        return ByteBuffer.allocate(4 * Long.BYTES + ranges.remaining())
                .putLong(log.version())
                .putLong(log.startOffset())
                .putLong(log.localStartOffset())
                .putLong(log.remoteMaxTimestamp())
                .put(ranges)
                .flip();
    }

    public static ByteBuffer encode(List<ArchivedRange> ranges) {
        int bytesMax = ranges.stream()
                .mapToInt(range -> RANGE_BYTES + range.key().getBytes(UTF_8).length)
                .sum();
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + bytesMax).putInt(ranges.size());
        byte[] previous = {};
        for (ArchivedRange range : ranges) {
            byte[] key = range.key().getBytes(UTF_8);
            int shared = Math.max(0, Arrays.mismatch(previous, key));
            bytes.putShort((short) shared).putShort((short) (key.length - shared));
            bytes.put(key, shared, key.length - shared).put((byte) range.level());
            bytes.putLong(range.baseOffset()).putLong(range.endOffset()).putLong(range.bytes());
            bytes.putInt(range.indexBytes()).putLong(range.firstTimestamp()).putLong(range.maxTimestamp());
            previous = key;
        }
        return bytes.flip();
    }

    /** Reads from the buffer's position on. The caller has verified a checksum. */
    public static ArchivedLog decodeLog(ByteBuffer bytes) {
        return new ArchivedLog(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong(), decodeRanges(bytes));
    }

    /** As {@link #decodeLog}. */
    public static List<ArchivedRange> decodeRanges(ByteBuffer bytes) {
        List<ArchivedRange> ranges = new ArrayList<>();
        byte[] key = {};
        for (int left = bytes.getInt(); left > 0; left--) {
            int shared = bytes.getShort();
            key = Arrays.copyOf(key, shared + bytes.getShort());
            bytes.get(key, shared, key.length - shared);
            ranges.add(new ArchivedRange(
                    new String(key, UTF_8),
                    bytes.get(),
                    bytes.getLong(),
                    bytes.getLong(),
                    bytes.getLong(),
                    bytes.getInt(),
                    bytes.getLong(),
                    bytes.getLong()));
        }
        return ranges;
    }
}
