package io.flotilla.raftlog.catchup;

import io.flotilla.raftlog.io.Crc32c;
import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.segment.CorruptLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code installed} in a replica's directory, which holds the position of the last fetched checkpoint. As long
 * as that is the replica's current checkpoint, its Raft log does not have to reach that position.
 *
 * <table>
 * <caption>Marker, version 1; integers big-endian</caption>
 * <tr><th>Bytes</th><th>Field</th></tr>
 * <tr><td>4</td><td>magic, "FLIM"</td></tr>
 * <tr><td>4</td><td>version, 1</td></tr>
 * <tr><td>4</td><td>bytes of the body, 16</td></tr>
 * <tr><td>8, 8</td><td>term and index</td></tr>
 * <tr><td>4</td><td>CRC-32C of all bytes before</td></tr>
 * </table>
 */
final class InstalledMarker {
    private static final Logger log = LoggerFactory.getLogger(InstalledMarker.class);

    static final String NAME = "installed";

    private static final int MAGIC = 0x464C494D;
    private static final int VERSION = 1;
    private static final int BODY_BYTES = 16;
    private static final int FILE_BYTES = 12 + BODY_BYTES + 4;

    private InstalledMarker() {}

    static void write(Path directory, LogPosition position) throws IOException {
        DurableFiles.replace(directory.resolve(NAME), encode(position));
    }

    static void delete(Path directory) throws IOException {
        if (Files.deleteIfExists(directory.resolve(NAME))) {
            DurableFiles.syncDirectory(directory);
        }
    }

    /**
     * Reads the marker. A corrupt one is deleted and treated as missing: at worst the Raft log is then considered
     * truncated, and the member rejoins its group.
     *
     * @return {@link LogPosition#NONE} if the replica was never fetched, or if that is unknown
     * @throws IOException if the disk fails
     */
    static LogPosition read(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        if (!Files.exists(file)) {
            return LogPosition.NONE;
        }
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        try {
            return decode(file, bytes);
        } catch (CorruptLog corrupt) {
            log.error("deleting the damaged marker of the fetched replica: {}", corrupt.getMessage());
            delete(directory);
            return LogPosition.NONE;
        }
    }

    static ByteBuffer encode(LogPosition position) {
        ByteBuffer file = ByteBuffer.allocate(FILE_BYTES);
        file.putInt(MAGIC).putInt(VERSION).putInt(BODY_BYTES);
        file.putLong(position.term()).putLong(position.index());
        return file.putInt(Crc32c.beforePosition(file)).flip();
    }

    private static LogPosition decode(Path path, ByteBuffer file) throws CorruptLog {
        boolean whole = file.remaining() == FILE_BYTES
                && file.getInt() == MAGIC
                && file.getInt() == VERSION
                && file.getInt() == BODY_BYTES;
        if (!whole) {
            throw new CorruptLog(path + " is corrupt: it is not a version 1 marker of " + FILE_BYTES + " bytes");
        }
        LogPosition position = new LogPosition(file.getLong(), file.getLong());
        if (Crc32c.beforePosition(file) != file.getInt()) {
            throw new CorruptLog(path + " is corrupt: its bytes do not match its CRC-32C");
        }
        return position;
    }
}
