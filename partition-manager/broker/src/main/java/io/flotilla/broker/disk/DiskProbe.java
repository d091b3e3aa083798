package io.flotilla.broker.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.flotilla.raftlog.io.DiskFile;
import io.flotilla.raftlog.io.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tests whether a directory's disk still accepts durable writes. */
final class DiskProbe {
    private static final String FILE = "disk-probe";
    private static final int BYTES = 4 << 10;

    private DiskProbe() {}

    /**
     * Writes a file, syncs it and its directory, and deletes it.
     *
     * @throws IOException if any of that fails
     */
    static void check(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        try (DiskFile written = DiskFile.open(file, CREATE, TRUNCATE_EXISTING, WRITE)) {
            written.write(ByteBuffer.allocate(BYTES), 0);
            written.force();
        }
        DurableFiles.syncDirectory(directory);
        Files.delete(file);
    }
}
