package io.flotilla.raftlog.raft.ratis.wal;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.flotilla.raftlog.io.Crc32c;
import io.flotilla.raftlog.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file {@code watermark}, with the position of a recent durable round. It shows when the log has lost its end since
 * the last manifest. It is never synced, because an older value is still true. Its 8 bytes are followed by their CRC-32C.
 *
 * <p>Threading: confined to the writer.
 */
final class WatermarkFile {
    private static final int BYTES = Long.BYTES + Integer.BYTES;

    private final Path path;
    private long written = -1;

    WatermarkFile(Path directory) {
        this.path = directory.resolve("watermark");
    }

    /** Returns the position, or -1 if the file is missing, damaged or unreadable. */
    long read() {
        try {
            ByteBuffer file = ByteBuffer.wrap(Files.readAllBytes(path));
            boolean intact = file.limit() == BYTES && file.getInt(Long.BYTES) == Crc32c.of(file, 0, Long.BYTES);
            return intact ? file.getLong() : -1;
        } catch (IOException unreadable) {
            return -1;
        }
    }

    void write(long position) throws IOException {
        if (position > written) {
            ByteBuffer content = ByteBuffer.allocate(BYTES).putLong(position);
            try (DiskFile file = DiskFile.open(path, CREATE, WRITE)) {
                file.write(content.putInt(Crc32c.of(content, 0, Long.BYTES)).flip(), 0);
            }
            written = position;
        }
    }
}
