package io.flotilla.raftlog.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.compaction.KeyPrint;
import io.flotilla.raftlog.index.KeyIndex;
import io.flotilla.raftlog.index.RocksIndexStore;
import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyLookupTest {
    @Test
    void shouldForgetTheKeysOfTrimmedRecordsAndStillFindTheOthers(@TempDir Path folder) throws IOException {
        try (RocksIndexStore store = RocksIndexStore.open(folder.resolve("index"), 1 << 20, 1 << 20, 16);
                SegmentedLog log = SegmentedLog.open(
                        Files.createDirectory(folder.resolve("log")),
                        1 << 20,
                        store.of(new GroupId(new UUID(1, 2))),
                        0,
                        LogEnd.EMPTY,
                        CleanedPart.NONE,
                        SegmentFiles.ofProcess())) {
            for (byte key = 0; key < 10; key++) {
                BatchBuilder batch = new BatchBuilder(Compression.NONE, 1 << 10);
                assertThat(batch.tryAppend(0, new byte[] {key}, new byte[1], List.of()))
                        .isTrue();
                log.append(RecordBatch.at(batch.build(-1, (short) -1, -1), 0), 1);
            }
            log.publish();
            KeyLookup keys = new KeyLookup(log);
            assertThat(keys.newestOf(new byte[] {1}).map(LogRecord::offset)).contains(1L);

            log.advanceStart(8);

            assertThat(keys.newestOf(new byte[] {9}).map(LogRecord::offset)).contains(9L);
            assertThat(log.findKey(KeyPrint.of(new byte[] {1})).offset()).isEqualTo(KeyIndex.ABSENT);
        }
    }
}
