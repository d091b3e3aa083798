package io.flotilla.raftlog.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.index.InMemoryIndexStore;
import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.raftlog.partition.TestBatches;
import io.flotilla.raftlog.raft.GroupId;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogSliceTest {
    private static final int SEGMENT_BYTES_MAX = 1 << 20;
    private static final int VALUE_BYTES = 20_000;
    private static final int BATCHES = 120;

    private final Path directory;
    private final LogIndex index = new InMemoryIndexStore().of(new GroupId(new UUID(1, 1)));

    LogSliceTest(@TempDir Path directory) {
        this.directory = directory;
    }

    /** A log of one record a batch, in three segments. */
    private SegmentedLog openFull() throws IOException {
        SegmentedLog log = SegmentedLog.open(directory, SEGMENT_BYTES_MAX, index, 0, LogEnd.EMPTY);
        for (int i = 0; i < BATCHES; i++) {
            log.append(RecordBatch.at(TestBatches.of(i, Integer.toString(i).repeat(VALUE_BYTES / 3)), 0), 1);
        }
        log.publish();
        log.makeDurable(log.end());
        return log;
    }

    private static ByteBuffer contentOf(LogSlice span) throws IOException {
        if (span.bytes().isPresent()) {
            return span.bytes().get();
        }
        var taken = new ByteArrayOutputStream();
        try (WritableByteChannel target = Channels.newChannel(taken)) {
            while (taken.size() < span.sizeInBytes()) {
                span.transferTo(target, taken.size());
            }
        }
        return ByteBuffer.wrap(taken.toByteArray());
    }

    private long openInDirectory() throws IOException {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            return descriptors
                    .filter(descriptor -> {
                        try {
                            return Files.readSymbolicLink(descriptor).startsWith(directory.toRealPath());
                        } catch (IOException closedMeanwhile) {
                            return false;
                        }
                    })
                    .count();
        }
    }

    @Test
    void shouldHoldWhatAReadWouldRead() throws IOException {
        try (SegmentedLog log = openFull()) {
            for (int maxBytes : new int[] {1, 30_000, 100_000, 10 << 20}) {
                for (long offset = 0; offset <= BATCHES; offset++) {
                    BatchSlice read = log.read(offset, maxBytes);
                    try (LogSlice span = log.locate(offset, maxBytes)) {
                        assertThat(span.nextOffset()).isEqualTo(read.nextOffset());
                        assertThat(contentOf(span)).isEqualTo(read.bytes());
                    }
                }
            }
        }
    }

    @Test
    void shouldReadItsLastBytesAndNothingAfterThem() throws IOException {
        try (SegmentedLog log = openFull();
                LogSlice span = log.locate(3, 200_000)) {
            ByteBuffer tail = ByteBuffer.allocateDirect(50_000);
            int from = span.sizeInBytes() - tail.capacity();

            span.read(tail, from);

            assertThat(tail.flip()).isEqualTo(contentOf(span).position(from));
            assertThatThrownBy(() -> span.read(tail, from + 1)).isInstanceOf(IndexOutOfBoundsException.class);
        }
    }

    @Test
    void shouldLocateNothingWithinALimitThatTheFirstBatchExceeds() throws IOException {
        try (SegmentedLog log = openFull()) {
            for (long offset = 0; offset < BATCHES; offset++) {
                int batchBytes = log.read(offset, 1).bytes().remaining();
                try (LogSlice none = log.locateWithin(offset, batchBytes - 1);
                        LogSlice one = log.locateWithin(offset, batchBytes)) {
                    assertThat(none.sizeInBytes()).isZero();
                    assertThat(none.nextOffset()).isEqualTo(offset);
                    assertThat(one.sizeInBytes()).isEqualTo(batchBytes);
                }
            }
        }
    }

    @Test
    void shouldOutliveItsSegmentAndItsLog() throws IOException {
        ByteBuffer content;
        LogSlice span;
        try (SegmentedLog log = openFull()) {
            content = log.read(0, SEGMENT_BYTES_MAX).bytes();
            span = log.locate(0, SEGMENT_BYTES_MAX);

            log.advanceStart(100);
            log.deleteBefore(100);

            assertThat(directory.resolve(Segment.nameOf(0))).doesNotExist();
            assertThat(contentOf(span)).isEqualTo(content);
        }
        assertThat(contentOf(span)).isEqualTo(content);
        span.close();
        span.close();
        assertThat(openInDirectory()).isZero();
    }

    @Test
    void shouldNotTakeAnInterruptForAFailureOfTheDisk() throws IOException {
        try (SegmentedLog log = openFull()) {
            Thread.currentThread().interrupt();

            LogSlice span = log.locate(0, SEGMENT_BYTES_MAX);

            assertThat(Thread.interrupted()).isTrue();
            assertThat(contentOf(span)).isEqualTo(log.read(0, SEGMENT_BYTES_MAX).bytes());
            span.close();
        }
    }

    @Test
    void shouldSayThatTheFileIsShorterThanItWas() throws IOException {
        try (SegmentedLog log = openFull();
                LogSlice span = log.locate(0, SEGMENT_BYTES_MAX)) {
            try (FileChannel file = FileChannel.open(directory.resolve(Segment.nameOf(0)), StandardOpenOption.WRITE)) {
                file.truncate(500_000);
            }

            assertThatThrownBy(() -> contentOf(span)).isInstanceOf(EOFException.class);
            assertThatThrownBy(() -> span.read(ByteBuffer.allocate(2), 499_999)).isInstanceOf(EOFException.class);
            assertThatThrownBy(() -> log.locate(0, SEGMENT_BYTES_MAX)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void shouldNotServeABatchWhoseOffsetTheDiskHasChanged() throws IOException {
        try (SegmentedLog log = openFull()) {
            int second = log.read(0, 1).bytes().remaining();
            try (FileChannel file = FileChannel.open(directory.resolve(Segment.nameOf(0)), StandardOpenOption.WRITE)) {
                file.write(ByteBuffer.allocate(Long.BYTES).putLong(0, 7), second);
            }

            assertThatThrownBy(() -> log.locate(0, SEGMENT_BYTES_MAX)).isInstanceOf(CorruptLog.class);
            assertThatThrownBy(() -> log.read(0, SEGMENT_BYTES_MAX)).isInstanceOf(CorruptLog.class);
        }
    }
}
