package io.flotilla.suite.compare;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.flotilla.raftlog.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;

/** Measures how fast a disk takes sequential writes. */
final class DiskBenchmark {
    private static final int WRITE_BYTES = 1 << 20;
    private static final int WRITES_PER_SYNC = 16;
    private static final int WRITES = 512;

    private DiskBenchmark() {}

    /** Writes and deletes a file, and returns the bytes per second, syncs included. */
    static double bytesPerSecond(Path path) throws IOException {
        byte[] content = new byte[WRITE_BYTES];
        new Random(WRITE_BYTES).nextBytes(content);
        ByteBuffer buffer = ByteBuffer.allocateDirect(WRITE_BYTES).put(content);
        try (DiskFile file = DiskFile.open(path, CREATE_NEW, WRITE)) {
            long began = System.nanoTime();
            for (int i = 0; i < WRITES; i++) {
                file.write(buffer.rewind(), (long) i * WRITE_BYTES);
                if ((i + 1) % WRITES_PER_SYNC == 0) {
                    file.forceContent();
                }
            }
            return 1e9 * WRITES * WRITE_BYTES / (System.nanoTime() - began);
        } finally {
            Files.deleteIfExists(path);
        }
    }
}
