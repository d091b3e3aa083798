package io.flotilla.raftlog.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.io.DiskOperations.Operation;
import io.flotilla.raftlog.io.DiskOperations.Pending;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DiskOperationsTest {
    private final DiskOperations operations = DiskOperations.track(Path.of("/data/1"));

    @AfterEach
    void close() {
        operations.close();
    }

    private static Operation sync(String file, long bytes) {
        return DiskOperations.of(Path.of(file)).begin("a sync of", Path.of(file), bytes);
    }

    @Test
    void shouldReportTheOldestOperationInItsDirectory() {
        sync("/data/10/other", 0);
        Operation first = sync("/data/1/a", 0);
        operations.advance(100);
        sync("/data/1/b", 0);

        assertThat(operations.advance(100)).isEqualTo(new Pending("a sync of /data/1/a", 100));
        first.end();
        assertThat(operations.advance(100)).isEqualTo(new Pending("a sync of /data/1/b", 100));
    }

    @Test
    void shouldAllowALargeSyncTheTimeToTransferItsBytes() {
        sync("/data/1/segment", 1_000_000_000);
        operations.advance(0);

        assertThat(operations.advance(100_000)).isEqualTo(Pending.NONE);
        assertThat(operations.advance(5_000).ageMillis()).isEqualTo(5_000);
    }
}
