package io.flotilla.simulation.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.segment.LogEnd;
import io.flotilla.raftlog.segment.SegmentedLog;
import io.flotilla.simulation.disk.SimulatedDisk;
import io.flotilla.simulation.disk.SyncRule;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * A sync fails as on Linux: the data is lost, the error is reported once, and the next sync succeeds. The syncing
 * thread is interrupted meanwhile, which makes Java close the file channel and hide the error.
 */
class FailedSyncTest {
    private static final int SEGMENT_BYTES_MAX = 1 << 20;

    private final SimulatedDisk disk = new SimulatedDisk(this::fateOf);
    private final Path directory = disk.fileSystem().getPath("/folder");
    private String failing = "";
    private boolean told;

    private SyncRule.Outcome fateOf(String name, boolean isDirectory) {
        if (!name.equals(failing)) {
            return SyncRule.Outcome.DONE;
        }
        if (told) {
            return SyncRule.Outcome.DROPPED;
        }
        told = true;
        interruptFromOutside(Thread.currentThread());
        return SyncRule.Outcome.REFUSED;
    }

    /** Java closes a channel only if it is another thread that interrupts. */
    private static void interruptFromOutside(Thread victim) {
        new Thread(victim::interrupt).start();
        while (!victim.isInterrupted()) {
            Thread.onSpinWait();
        }
    }

    @AfterEach
    void shouldKeepTheInterruptForItsThread() {
        assertThat(Thread.interrupted()).isTrue();
    }

    private SegmentedLog openLog() throws IOException {
        DurableFiles.createDirectory(directory);
        return SegmentedLog.open(directory, SEGMENT_BYTES_MAX, SimulatedIndex.empty(), 0, LogEnd.EMPTY);
    }

    private static void append(SegmentedLog log) throws IOException {
        BatchGenerator batches = new BatchGenerator(new SplittableRandom(1));
        for (ByteBuffer batch : batches.next()) {
            log.append(RecordBatch.at(batch, 0), 1);
        }
        log.publish();
    }

    @Test
    void shouldNeverCallASegmentDurableThatWasLostOnce() throws IOException {
        try (SegmentedLog log = openLog()) {
            append(log);
            failing = "00000000000000000000.log";

            assertThatThrownBy(() -> log.makeDurable(log.end()))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("Input/output error");
            assertThatThrownBy(() -> log.makeDurable(log.end())).isInstanceOf(IOException.class);
        }
    }

    @Test
    void shouldNotPutAFileInPlaceThatWasLost() throws IOException {
        DurableFiles.createDirectory(directory);
        Path file = directory.resolve("checkpoint");
        DurableFiles.replace(file, ByteBuffer.wrap(new byte[] {1}));
        failing = "checkpoint.tmp";

        assertThatThrownBy(() -> DurableFiles.replace(file, ByteBuffer.wrap(new byte[] {2})))
                .isInstanceOf(IOException.class);

        assertThat(Files.readAllBytes(file)).containsExactly(1);
    }

    @Test
    void shouldTellThatNamesInADirectoryWereLost() throws IOException {
        DurableFiles.createDirectory(directory);
        failing = "folder";

        assertThatThrownBy(() -> DurableFiles.syncDirectory(directory)).isInstanceOf(IOException.class);
    }

    @Test
    void shouldTakeAnInterruptForNeitherAFailureNorADurableFile() throws IOException {
        try (SegmentedLog log = openLog()) {
            append(log);
            Thread.currentThread().interrupt();

            log.makeDurable(log.end());
            LogEnd end = log.end();

            assertThat(log.read(0, 1).nextOffset()).isPositive();
            assertThat(end.endOffset()).isPositive();
        }
    }
}
