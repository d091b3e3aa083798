package io.flotilla.raftlog.partition.state;

import io.flotilla.raftlog.io.Crc32c;
import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.segment.CorruptLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file {@code incarnation} in a replica's directory, which says to which of its partition's Raft groups the replica
 * belongs. The first incarnation has no such file. Once it is written, the replica's member of the previous group is
 * never opened again.
 *
 * <table>
 * <caption>Marker, version 1; integers big-endian</caption>
 * <tr><th>Bytes</th><th>Field</th></tr>
 * <tr><td>4</td><td>magic, "FLIN"</td></tr>
 * <tr><td>4</td><td>version, 1</td></tr>
 * <tr><td>4</td><td>bytes of the body, 16</td></tr>
 * <tr><td>4</td><td>incarnation, 1 or more</td></tr>
 * <tr><td>4</td>
 *     <td>incarnation from whose Raft files the new group's are being created; equal to the incarnation once they
 *     exist</td></tr>
 * <tr><td>8</td>
 *     <td>log end offset with which this replica bootstrapped the group; -1 if it did not, or while unknown</td></tr>
 * <tr><td>4</td><td>CRC-32C of all bytes before</td></tr>
 * </table>
 *
 * @param incarnation 0 or more
 * @param sourceIncarnation at most {@code incarnation}
 * @param recoveredEndOffset an offset, or {@link #UNKNOWN}
 */
public record IncarnationMarker(int incarnation, int sourceIncarnation, long recoveredEndOffset) {
    public static final long UNKNOWN = -1;
    public static final IncarnationMarker FIRST = new IncarnationMarker(0, 0, UNKNOWN);

    private static final String NAME = "incarnation";
    private static final int MAGIC = 0x464C494E;
    private static final int VERSION = 1;
    private static final int BODY_BYTES = 16;
    private static final int FILE_BYTES = 12 + BODY_BYTES + 4;

    /** Returns the marker of a replica that joins an existing group. */
    public static IncarnationMarker joining(int incarnation) {
        return new IncarnationMarker(incarnation, incarnation, UNKNOWN);
    }

    /** Returns whether the group's Raft files have yet to be created. */
    public boolean isUnfinished() {
        return sourceIncarnation < incarnation;
    }

    public IncarnationMarker finished(long end) {
        return new IncarnationMarker(incarnation, incarnation, end);
    }

    /** @throws CorruptLog if the file is corrupt */
    public static IncarnationMarker read(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        return Files.exists(file) ? decode(file, ByteBuffer.wrap(Files.readAllBytes(file))) : FIRST;
    }

    public void write(Path directory) throws IOException {
        if (incarnation == 0) {
            return;
        }
        ByteBuffer file = ByteBuffer.allocate(FILE_BYTES);
        file.putInt(MAGIC).putInt(VERSION).putInt(BODY_BYTES);
        file.putInt(incarnation).putInt(sourceIncarnation).putLong(recoveredEndOffset);
        DurableFiles.replace(
                directory.resolve(NAME),
                file.putInt(Crc32c.beforePosition(file)).flip());
    }

    private static IncarnationMarker decode(Path path, ByteBuffer file) throws CorruptLog {
        boolean whole = file.remaining() == FILE_BYTES
                && file.getInt() == MAGIC
                && file.getInt() == VERSION
                && file.getInt() == BODY_BYTES;
        if (!whole) {
            throw new CorruptLog(path + " is corrupt: it is not a version 1 marker of " + FILE_BYTES + " bytes");
        }
        IncarnationMarker mark = new IncarnationMarker(file.getInt(), file.getInt(), file.getLong());
        if (Crc32c.beforePosition(file) != file.getInt()) {
            throw new CorruptLog(path + " is corrupt: its bytes do not match its CRC-32C");
        }
        return mark;
    }
}
