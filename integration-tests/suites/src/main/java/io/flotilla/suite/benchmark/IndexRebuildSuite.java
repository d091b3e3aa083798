package io.flotilla.suite.benchmark;

import io.flotilla.benchmarks.BenchmarkContext;
import io.flotilla.benchmarks.BenchmarkRunner;
import io.flotilla.benchmarks.Payload;
import io.flotilla.benchmarks.ResultTable;
import io.flotilla.cluster.DirectoryTree;
import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.index.IndexStore;
import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.raftlog.index.RocksIndexStore;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.segment.LogEnd;
import io.flotilla.raftlog.segment.SegmentDescription;
import io.flotilla.raftlog.segment.SegmentVerifier;
import io.flotilla.raftlog.segment.SegmentedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Entry point of {@code integration-tests/run index-rebuild}. Measures how long a log takes to open with and without
 * its index, and how fast its checksums can be verified.
 */
@Command(
        name = "run index-rebuild",
        mixinStandardHelpOptions = true,
        description = "Measures how long a partition takes to open when its index must be rebuilt.")
public final class IndexRebuildSuite implements Callable<Integer> {
    private static final List<Integer> BATCH_BYTES = List.of(4 << 10, 64 << 10, 512 << 10);
    private static final int SEGMENT_BYTES_MAX = 128 << 20;
    private static final int INDEX_MEMORY = 32 << 20;
    private static final int INDEX_FILES_MAX = 256;
    private static final int RECORD_BYTES = 1 << 10;
    private static final double MEBIBYTE = 1 << 20;

    @Option(names = "--mebibytes", description = "Size of the partition; default ${DEFAULT-VALUE}.")
    private int mebibytes = 1 << 10;

    @Mixin
    private BenchmarkRunner benchmarkRunner;

    private IndexRebuildSuite() {}

    public static void main(String[] arguments) {
        BenchmarkRunner.launch(new IndexRebuildSuite(), arguments);
    }

    @Override
    public Integer call() throws IOException {
        return benchmarkRunner.run(this::measure);
    }

    private String measure(BenchmarkContext context) throws IOException {
        ResultTable resultTable = new ResultTable("BATCH");
        for (int batchBytes : BATCH_BYTES) {
            Path directory = context.newDirectory("batches-of-" + batchBytes);
            measure(directory, batchBytes, resultTable.row((batchBytes >> 10) + " KiB"));
            DirectoryTree.delete(directory); // leave the page cache to the next partition
        }
        resultTable.lines().forEach(System.out::println);
        System.out.println("a partition of " + mebibytes + " MiB in the page cache: opened with its index, opened"
                + " without it, every batch's CRC-32C checked");
        return "";
    }

    private void measure(Path directory, int batchBytes, ResultTable.Row row) throws IOException {
        Path segments = Files.createDirectory(directory.resolve("segments"));
        try (IndexStore store =
                RocksIndexStore.open(directory.resolve("index"), INDEX_MEMORY, INDEX_MEMORY, INDEX_FILES_MAX)) {
            LogIndex index = store.of(new GroupId(new UUID(1, 1)));
            LogEnd end = write(segments, index, batchBytes);
            row.add("OPEN S", 2, open(segments, index, end));
            index.clear();
            row.add("REBUILD S", 2, open(segments, index, end));
            row.add("CHECK MIB/S", 0, mebibytes / check(segments, index, end));
        }
    }

    private LogEnd write(Path segments, LogIndex index, int batchBytes) throws IOException {
        BatchBuilder builder = new BatchBuilder(Compression.NONE, batchBytes);
        byte[] value = Payload.ofBytes(RECORD_BYTES);
        while (builder.tryAppend(1_000, null, value, List.of())) {
            // until the batch is full
        }
        ByteBuffer bytes = builder.build(-1, (short) -1, -1);
        RecordBatch batch = RecordBatch.at(bytes, bytes.position());
        try (SegmentedLog log = SegmentedLog.open(segments, SEGMENT_BYTES_MAX, index, 0, LogEnd.EMPTY)) {
            while (log.appendedBytes() < mebibytes * (long) MEBIBYTE) {
                log.append(batch, 1);
                log.publish();
            }
            log.makeDurable(log.end());
            log.markIndexed(log.end());
            return log.end();
        }
    }

    private static double open(Path segments, LogIndex index, LogEnd end) throws IOException {
        long startNanos = System.nanoTime();
        SegmentedLog.open(segments, SEGMENT_BYTES_MAX, index, 0, end).close();
        return (System.nanoTime() - startNanos) / 1e9;
    }

    private static double check(Path segments, LogIndex index, LogEnd end) throws IOException {
        try (SegmentedLog log = SegmentedLog.open(segments, SEGMENT_BYTES_MAX, index, 0, end)) {
            long startNanos = System.nanoTime();
            for (SegmentDescription segment : log.segments()) {
                Path file = segments.resolve(SegmentVerifier.nameOf(segment.baseOffset()));
                SegmentVerifier.Checked checked = SegmentVerifier.check(file, segment.baseOffset(), segment.bytes());
                if (checked.endOffset() != segment.endOffset()) {
                    throw new IOException(file + " ends with offset " + checked.endOffset());
                }
            }
            return (System.nanoTime() - startNanos) / 1e9;
        }
    }
}
