package io.flotilla.raftlog.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.index.InMemoryIndexStore;
import io.flotilla.raftlog.index.RocksIndexStore;
import io.flotilla.raftlog.partition.rules.TransactionTable;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.transaction.LogTransactions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyLookupStepsTest {
    private static final int STEP_RECORDS = 50_000;
    private static final int BATCH_RECORDS = 10_000;
    private static final int KEYS = 100;

    @Test
    void shouldIndexTenTimesTheRecordsOfAStepInTenSteps(@TempDir Path root) throws IOException {
        Path directory = Files.createDirectory(root.resolve("log"));
        try (RocksIndexStore store = RocksIndexStore.open(root.resolve("index"), 16 << 20, 16 << 20, 16);
                SegmentedLog log = SegmentedLog.open(
                        directory, 16 << 20, store.of(new GroupId(new UUID(1, 2))), 0, LogEnd.EMPTY)) {
            for (int appended = 0; appended < 10 * STEP_RECORDS; appended += BATCH_RECORDS) {
                log.append(batch(), 1);
            }
            log.publish();
            AtomicInteger steps = new AtomicInteger();
            KeyLookup keys = new KeyLookup(
                    log,
                    () -> {
                        steps.incrementAndGet(); // each step asks once
                        return 0;
                    },
                    new LogTransactions(
                            log,
                            new InMemoryIndexStore().of(new GroupId(new UUID(0, 0))),
                            TransactionTable.State.NONE));

            Optional<LogRecord> found = Optional.empty();
            for (int call = 0; call < 10 && found.isEmpty(); call++) { // a call takes at least one step
                try {
                    found = keys.newestOf(new byte[] {7});
                } catch (Refused unfinished) {
                    assertThat(unfinished)
                            .hasMessageContaining("keys are indexed up to offset " + steps.get() * STEP_RECORDS);
                }
            }

            assertThat(found.map(LogRecord::offset)).contains(10L * STEP_RECORDS - KEYS + 7);
            assertThat(steps).hasValue(10);
        }
    }

    private static RecordBatch batch() {
        BatchBuilder batch = new BatchBuilder(Compression.NONE, 1 << 20);
        for (int record = 0; record < BATCH_RECORDS; record++) {
            if (!batch.tryAppend(0, new byte[] {(byte) (record % KEYS)}, new byte[1], List.of())) {
                throw new AssertionError("record " + record + " does not fit the batch");
            }
        }
        return RecordBatch.at(batch.build(-1, (short) -1, -1), 0);
    }
}
