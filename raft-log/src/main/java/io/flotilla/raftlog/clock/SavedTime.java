package io.flotilla.raftlog.clock;

import io.flotilla.raftlog.io.Crc32c;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The content of the {@link ClockFile}. It has the size of one disk sector, so that it can be overwritten in place.
 *
 * <table>
 * <caption>Version 1; integers big-endian</caption>
 * <tr><th>Bytes</th><th>Field</th></tr>
 * <tr><td>4</td><td>version</td></tr>
 * <tr><td>8</td><td>cluster time, milliseconds since the epoch</td></tr>
 * <tr><td>4</td><td>number of periods of {@link WallClockOffsets}, then for each: start (8), offset in milliseconds (8)</td></tr>
 * <tr><td>up to 508</td><td>zeros</td></tr>
 * <tr><td>4</td><td>CRC-32C of all bytes before</td></tr>
 * </table>
 */
record SavedTime(long millis, WallClockOffsets offsets) {
    static final int BYTES = 512;

    private static final int VERSION = 1;
    private static final int CRC_POSITION = BYTES - Integer.BYTES;

    byte[] encode() {
        byte[] bytes = new byte[BYTES];
        ByteBuffer fields = ByteBuffer.wrap(bytes);
        fields.putInt(VERSION).putLong(millis).putInt(offsets.periods().size());
        offsets.periods().forEach(period -> fields.putLong(period.afterMillis()).putLong(period.offsetMillis()));
        fields.putInt(CRC_POSITION, Crc32c.of(bytes, 0, CRC_POSITION));
        return bytes;
    }

    /** Returns empty if the bytes are missing, damaged or of another version. */
    static Optional<SavedTime> decode(byte[] bytes) {
        ByteBuffer fields = ByteBuffer.wrap(bytes);
        if (bytes.length != BYTES
                || fields.getInt(CRC_POSITION) != Crc32c.of(bytes, 0, CRC_POSITION)
                || fields.getInt() != VERSION) {
            return Optional.empty();
        }
        long millis = fields.getLong();
        List<WallClockOffsets.Period> periods = new ArrayList<>();
        for (int left = fields.getInt(); left > 0; left--) {
            periods.add(new WallClockOffsets.Period(fields.getLong(), fields.getLong()));
        }
        return Optional.of(new SavedTime(millis, new WallClockOffsets(periods)));
    }
}
