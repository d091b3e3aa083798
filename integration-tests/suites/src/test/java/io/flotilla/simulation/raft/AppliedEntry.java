package io.flotilla.simulation.raft;

import io.flotilla.raftlog.raft.LogPosition;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * An entry as a member applied it.
 *
 * @param text the entry itself; of a longer one its first word and a checksum of all of it
 */
public record AppliedEntry(LogPosition position, String text) {
    private static final int WHOLE_BYTES_MAX = 64;

    static AppliedEntry of(LogPosition position, ByteBuffer entry) {
        return new AppliedEntry(position, textOf(entry));
    }

    /** What {@link #text} will be of an entry. */
    public static String textOf(ByteBuffer entry) {
        if (entry.remaining() <= WHOLE_BYTES_MAX) {
            return StandardCharsets.UTF_8.decode(entry.duplicate()).toString();
        }
        CRC32C sum = new CRC32C();
        sum.update(entry.duplicate());
        ByteBuffer head = entry.duplicate().limit(entry.position() + WHOLE_BYTES_MAX);
        String firstWord = StandardCharsets.UTF_8.decode(head).toString().split(" ", 2)[0];
        return firstWord + " " + entry.remaining() + " bytes " + Long.toHexString(sum.getValue());
    }
}
