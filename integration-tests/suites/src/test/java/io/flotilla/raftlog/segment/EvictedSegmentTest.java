package io.flotilla.raftlog.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.simulation.disk.SimulatedDisk;
import io.flotilla.simulation.disk.SyncRule;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The kernel may forget a failed write once its file is closed, so an active segment is synced before its eviction. */
class EvictedSegmentTest {
    private final List<String> synced = new ArrayList<>();
    private final SegmentFileCache files = new SegmentFileCache(1, 1);
    private final SimulatedDisk disk = new SimulatedDisk((name, _) -> {
        synced.add(name);
        return synced.equals(List.of("failing")) ? SyncRule.Outcome.REFUSED : SyncRule.Outcome.DONE;
    });

    private SegmentFile written(String name) throws IOException {
        SegmentFile file = SegmentFile.of(Files.createFile(disk.fileSystem().getPath("/" + name)), files);
        file.beginWriting();
        file.write(ByteBuffer.allocate(10), 0);
        return file;
    }

    @Test
    void shouldSyncOnlyFilesWithUnsyncedWrites() throws IOException {
        written("first");
        written("second").force();
        written("third");

        assertThat(synced).containsExactly("first", "second");
    }

    @Test
    void shouldReportAFailedSyncToTheOwnerOfTheFileAndNotToTheWriterThatEvictsIt() throws IOException {
        SegmentFile failing = written("failing");
        written("other").force();

        assertThatThrownBy(failing::force).hasMessageContaining("Input/output error");
        assertThatThrownBy(() -> failing.write(ByteBuffer.allocate(1), 10)).hasMessageContaining("Input/output error");
        assertThat(synced).containsExactly("failing", "other");
    }
}
