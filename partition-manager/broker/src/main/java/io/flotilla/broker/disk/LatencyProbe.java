package io.flotilla.broker.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.flotilla.raftlog.io.DiskFile;
import io.flotilla.raftlog.io.DiskOperations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Overwrites and syncs one block, as the write-ahead log does. This gives an idle broker an operation that can stall, and all
 * brokers a latency that they can compare.
 *
 * <p>Threading: one thread at a time calls {@link #run}; any thread may call {@link #window}.
 */
final class LatencyProbe {
    private static final Logger LOG = LoggerFactory.getLogger(LatencyProbe.class);
    private static final int BYTES = 4 << 10;

    private final Path file;
    private volatile ProbeWindow window = ProbeWindow.EMPTY;

    LatencyProbe(Path directory) {
        this.file = directory.resolve("latency-probe");
    }

    void run() {
        ProbeWindow before = window;
        long beganNanos = System.nanoTime();
        // Opening the file can stall too.
        DiskOperations.Operation probe = DiskOperations.of(file).begin("a write to", file, 0);
        try (DiskFile probed = DiskFile.open(file, CREATE, WRITE)) {
            probed.write(ByteBuffer.allocate(BYTES), 0);
            probed.forceContent();
        } catch (IOException failure) { // the disk has responded; DiskMonitor handles one that is full or broken
            LOG.debug("could not write the latency probe file={}", file, failure);
        } finally {
            probe.end();
        }
        window = before.with(Duration.ofNanos(System.nanoTime() - beganNanos));
    }

    ProbeWindow window() {
        return window;
    }
}
