package io.flotilla.raftlog.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.index.InMemoryIndexStore;
import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.raftlog.partition.TestBatches;
import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SegmentCachesTest {
    @Test
    void shouldServeTenTimesAsManyReadersAsItRemembersPositionsFor(@TempDir Path directory) throws IOException {
        LogIndex index = new InMemoryIndexStore().of(new GroupId(new UUID(1, 1)));
        try (SegmentedLog log =
                SegmentedLog.open(directory, 256 << 10, index, 0, LogEnd.EMPTY, new SegmentFileCache(16, 16))) {
            for (int offset = 0; offset < 640 * 5; offset++) {
                log.append(RecordBatch.at(TestBatches.of(offset, "x".repeat(offset % 200)), 0), 1);
            }
            log.publish();

            for (int step = 0; step < 5; step++) {
                for (int reader = 0; reader < 640; reader++) {
                    long offset = reader * 5L + step;
                    assertThat(RecordBatch.at(log.read(offset, 1).bytes(), 0).baseOffset())
                            .isEqualTo(offset);
                }
            }
        }
    }
}
