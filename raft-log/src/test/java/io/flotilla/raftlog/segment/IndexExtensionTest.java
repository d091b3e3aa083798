package io.flotilla.raftlog.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.index.InMemoryIndexStore;
import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.raftlog.partition.TestBatches;
import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IndexExtensionTest {
    private static final int SEGMENT_BYTES_MAX = 64 << 10;

    private final Path directory;
    private final LogIndex stale = newIndex();
    private final LogIndex complete = newIndex();

    IndexExtensionTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private static LogIndex newIndex() {
        return new InMemoryIndexStore().of(new GroupId(new UUID(1, 1)));
    }

    private LogEnd append(LogIndex index, LogEnd end, int batches, SplittableRandom random) throws IOException {
        try (SegmentedLog log = SegmentedLog.open(directory, SEGMENT_BYTES_MAX, index, 0, end)) {
            for (int i = 0; i < batches; i++) {
                String value = "x".repeat(random.nextInt(3_000));
                log.append(RecordBatch.at(TestBatches.of(end.endOffset() + i + random.nextInt(50), value), 0), 1);
            }
            log.publish();
            log.markIndexed(log.end());
            return log.end();
        }
    }

    private List<Long> baseOffsets() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> Segment.baseOffsetOf(file).orElseThrow())
                    .sorted()
                    .toList();
        }
    }

    private void extend(List<Long> baseOffsets, LogEnd from, LogEnd to) throws IOException {
        IndexExtension.extend(directory, baseOffsets, from, to, stale, SegmentFileCache.ofProcess());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldGiveTheIndexOfAWriterWithoutReadingEarlierSegments(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        LogEnd from = append(stale, LogEnd.EMPTY, 100 + random.nextInt(100), random);
        LogEnd to = append(complete, from, 1 + random.nextInt(200), random);
        Files.write(directory.resolve(Segment.nameOf(0)), new byte[SEGMENT_BYTES_MAX]);

        extend(baseOffsets(), from, to);

        assertThat(stale.marked()).hasValue(to.endOffset());
        for (long offset = 0; offset < to.endOffset(); offset++) {
            assertThat(stale.atOrBefore(offset)).isEqualTo(complete.atOrBefore(offset));
            assertThat(stale.lastBeforeTime(offset)).isEqualTo(complete.lastBeforeTime(offset));
        }
    }

    @Test
    void shouldLeaveAnIndexToBeRebuiltUnlessItEndsWithinTheLog() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        LogEnd indexed = append(stale, LogEnd.EMPTY, 10, random);
        LogEnd from = append(complete, indexed, 10, random);
        LogEnd to = append(complete, from, 200, random);

        extend(baseOffsets(), from, to);
        extend(baseOffsets().stream().skip(1).toList(), indexed, to);

        assertThat(stale.marked()).hasValue(indexed.endOffset());
    }
}
