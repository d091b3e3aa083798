package io.flotilla.raftlog.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.compaction.Compaction;
import io.flotilla.raftlog.compaction.Compactor;
import io.flotilla.raftlog.compaction.KeyFingerprint;
import io.flotilla.raftlog.index.InMemoryIndexStore;
import io.flotilla.raftlog.index.KeyIndex;
import io.flotilla.raftlog.index.RocksIndexStore;
import io.flotilla.raftlog.partition.rules.TransactionTable;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.transaction.LogTransactions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyLookupTest {
    private static final int SEGMENT_BYTES = 16 << 20;
    private static final byte[] VALUE = {1};

    private final Path directory;
    private final RocksIndexStore store;
    private final SegmentedLog log;
    private final KeyLookup keys;
    private long tombstonesRemovedUpTo;

    KeyLookupTest(@TempDir Path root) throws IOException {
        directory = Files.createDirectory(root.resolve("log"));
        store = RocksIndexStore.open(root.resolve("index"), 16 << 20, 16 << 20, 16);
        log = SegmentedLog.open(directory, SEGMENT_BYTES, store.of(new GroupId(new UUID(1, 2))), 0, LogEnd.EMPTY);
        keys = new KeyLookup(
                log,
                () -> tombstonesRemovedUpTo,
                new LogTransactions(
                        log, new InMemoryIndexStore().of(new GroupId(new UUID(0, 0))), TransactionTable.State.NONE));
    }

    @AfterEach
    void close() throws IOException {
        log.close();
        store.close();
    }

    @Test
    void shouldForgetTheKeysOfTrimmedRecordsAndStillFindTheOthers() throws IOException {
        append(0, 8, VALUE);
        append(8, 10, VALUE);
        assertThat(offsetOf(1)).contains(1L);

        log.advanceStart(8);

        assertThat(offsetOf(9)).contains(9L);
        assertThat(indexedOffsetOf(1)).isEqualTo(KeyIndex.ABSENT);
    }

    @Test
    void shouldForgetKeysWhoseTombstonesWereRemovedBetweenTwoLookups() throws IOException {
        for (int key = 0; key < 10; key++) {
            append(key, key + 1, VALUE);
            assertThat(offsetOf(key)).contains(3L * key);
            append(key, key + 1, null);
            append(100, 101, VALUE);

            compactAll();

            assertThat(offsetOf(100)).contains(3L * key + 2);
            assertThat(indexedOffsetOf(key)).isEqualTo(KeyIndex.ABSENT);
        }
    }

    @Test
    void shouldFinishARebuildOfSeveralStepsWhileMoreTombstonesAreRemoved() throws IOException {
        for (int first = 0; first < 120_000; first += 10_000) {
            append(first, first + 10_000, VALUE);
        }
        tombstonesRemovedUpTo = 110_000;

        Optional<Long> found = Optional.empty();
        for (int call = 0; call < 3 && found.isEmpty(); call++) { // a call takes at least one of the three steps
            try {
                found = offsetOf(7);
            } catch (Refused unfinished) {
                tombstonesRemovedUpTo++;
            }
        }

        assertThat(found).contains(7L);
    }

    private void append(int firstKey, int endKey, byte @Nullable [] value) throws IOException {
        BatchBuilder batch = new BatchBuilder(Compression.NONE, 1 << 20);
        for (int key = firstKey; key < endKey; key++) {
            assertThat(batch.tryAppend(0, bytesOf(key), value, List.of())).isTrue();
        }
        log.append(RecordBatch.at(batch.build(-1, (short) -1, -1), 0), 1);
        log.publish();
    }

    private void compactAll() throws IOException {
        log.roll();
        tombstonesRemovedUpTo = log.end().endOffset();
        Compaction order = new Compaction(log.cleaned().number() + 1, 0, tombstonesRemovedUpTo, tombstonesRemovedUpTo);
        try (CleanedFiles files = new CleanedFiles(directory, order.number(), SEGMENT_BYTES, Long.MAX_VALUE)) {
            new Compactor(order, new VerifyingBatchReader(log)::at, 1 << 24, 0).writeTo(files::add);
            log.replace(files.finish());
        }
    }

    private Optional<Long> offsetOf(int key) throws IOException {
        return keys.newestOf(bytesOf(key)).map(LogRecord::offset);
    }

    private long indexedOffsetOf(int key) throws IOException {
        return log.findKey(KeyFingerprint.of(bytesOf(key))).offset();
    }

    private static byte[] bytesOf(int key) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(key).array();
    }
}
