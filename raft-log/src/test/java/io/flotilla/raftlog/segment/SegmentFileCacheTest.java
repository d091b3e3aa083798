package io.flotilla.raftlog.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.index.InMemoryIndexStore;
import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.raftlog.partition.TestBatches;
import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SegmentFileCacheTest {
    private static final int SEGMENT_BYTES_MAX = 4 << 10;
    private static final int OPEN_MAX = 4;
    private static final int RECORDS = 120;

    private final Path directory;
    private final SegmentFileCache files = new SegmentFileCache(OPEN_MAX, OPEN_MAX);
    private final LogIndex index = new InMemoryIndexStore().of(new GroupId(new UUID(1, 1)));

    SegmentFileCacheTest(@TempDir Path directory) {
        this.directory = directory;
    }

    /** A log of three records to a segment. */
    private SegmentedLog openFull(LogIndex seen) throws IOException {
        SegmentedLog log = SegmentedLog.open(directory, SEGMENT_BYTES_MAX, seen, 0, LogEnd.EMPTY, files);
        for (int i = 0; i < RECORDS; i++) {
            log.append(RecordBatch.at(TestBatches.of(i, "x".repeat(1_200)), 0), 1);
        }
        log.publish();
        log.makeDurable(log.end());
        log.markIndexed(log.end());
        return log;
    }

    /** What this process has open in the directory, as the system tells it. */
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
    void shouldKeepFewFilesOpenHoweverManyThereAre() throws Exception {
        LogEnd end;
        try (SegmentedLog log = openFull(index)) {
            end = log.end();
            assertThat(openInDirectory()).isLessThanOrEqualTo(OPEN_MAX + 1);
        }
        assertThat(openInDirectory()).isZero();
        ExecutorService readers = Executors.newFixedThreadPool(OPEN_MAX);
        try (SegmentedLog log = SegmentedLog.open(directory, SEGMENT_BYTES_MAX, index, 0, end, files)) {
            List<Future<?>> reads = new ArrayList<>();
            for (int reader = 0; reader < OPEN_MAX; reader++) {
                Random random = new Random(reader);
                reads.add(readers.submit(() -> {
                    for (int i = 0; i < 500; i++) {
                        long offset = random.nextInt(RECORDS);
                        RecordBatch found = RecordBatch.at(log.read(offset, 1).bytes(), 0);
                        found.checkCrc();
                        assertThat(found.baseOffset()).isEqualTo(offset);
                    }
                    return null;
                }));
            }
            for (Future<?> read : reads) {
                read.get();
            }

            assertThat(openInDirectory()).isBetween(1L, OPEN_MAX + 1L); // one is being written
        } finally {
            readers.shutdown();
        }
        assertThat(openInDirectory()).isZero();
    }

    @Test
    void shouldWriteTenTimesAsManyLogsAsItKeepsOpen() throws IOException {
        List<SegmentedLog> logs = new ArrayList<>();
        InMemoryIndexStore indexes = new InMemoryIndexStore();
        for (int number = 0; number < 10 * OPEN_MAX; number++) {
            logs.add(SegmentedLog.open(
                    Files.createDirectory(directory.resolve("log" + number)),
                    1 << 20,
                    indexes.of(new GroupId(new UUID(1, number))),
                    0,
                    LogEnd.EMPTY,
                    files));
        }
        for (int offset = 0; offset < 3; offset++) {
            for (SegmentedLog log : logs) {
                log.append(RecordBatch.at(TestBatches.of(offset, "x".repeat(100_000)), 0), 1);
                log.publish();
                try (LogSlice slice = log.locate(offset, 1 << 20)) {
                    assertThat(slice.bytes())
                            .as("sent with a second descriptor")
                            .isEmpty();
                }
                assertThat(openInDirectory()).isLessThanOrEqualTo(2 * OPEN_MAX);
            }
        }

        for (SegmentedLog log : logs) {
            log.makeDurable(log.end());
            assertThat(RecordBatch.in(log.read(0, 1 << 20).bytes())).hasSize(3).allSatisfy(RecordBatch::checkCrc);
            log.close();
        }
        assertThat(openInDirectory()).isZero();
    }

    private SegmentFile file(int number) throws IOException {
        return SegmentFile.of(Files.write(directory.resolve("file" + number), new byte[] {(byte) number}), files);
    }

    private static int content(SegmentFile file) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(1);
        file.read(content, 0);
        return content.get(0);
    }

    @Test
    void shouldKeepAFileOpenAsLongAsItHasUsers() throws IOException {
        List<SegmentFile> used = new ArrayList<>();
        for (int number = 0; number < 3 * OPEN_MAX; number++) {
            used.add(file(number));
            used.get(number).retain();
        }
        assertThat(openInDirectory()).isEqualTo(3 * OPEN_MAX);
        SegmentFile deleted = used.get(5);
        deleted.retain();

        deleted.end();
        Files.delete(directory.resolve("file5"));
        deleted.release();

        for (int number = 0; number < used.size(); number++) {
            assertThat(content(used.get(number))).isEqualTo(number);
        }
        assertThatThrownBy(deleted::retain).isInstanceOf(SegmentGone.class);
        used.forEach(SegmentFile::release);
        SegmentFile oneMore = file(100);
        oneMore.retain();
        assertThat(openInDirectory()).isEqualTo(OPEN_MAX);
        oneMore.release();
        oneMore.end();
        used.forEach(SegmentFile::end);
        assertThat(openInDirectory()).isZero();
    }

    @Test
    void shouldFailAReadOfAFileThatIsNotThereAnyMore() throws IOException {
        try (SegmentedLog log = openFull(index)) {
            for (long offset = 0; offset < RECORDS; offset++) {
                log.read(offset, 1);
            }
            Files.delete(directory.resolve(Segment.nameOf(0)));

            assertThatThrownBy(() -> log.read(0, 1)).isInstanceOf(IOException.class);
        }
    }

    /** The search comes to a stop where a slow disk would stop it. */
    @Test
    void shouldDeleteSegmentsAndServeOthersWhileASearchIsOnItsWay() throws Exception {
        CountDownLatch searching = new CountDownLatch(1);
        CountDownLatch goOn = new CountDownLatch(1);
        LogIndex slow = (LogIndex) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {LogIndex.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("lastBeforeTime")) {
                        searching.countDown();
                        goOn.await();
                    }
                    try {
                        return method.invoke(index, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                });
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try (SegmentedLog log = openFull(slow)) {
            var search = threads.submit(() -> log.firstAtOrAfter(10));
            searching.await();

            Future<Long> others = threads.submit(() -> {
                log.advanceStart(60);
                log.deleteBefore(60);
                return log.read(60, 1).nextOffset();
            });

            try {
                assertThat(others.get(30, TimeUnit.SECONDS)).isEqualTo(61);
            } finally {
                goOn.countDown();
            }
            assertThat(search.get().orElseThrow().offset()).isEqualTo(60);
        } finally {
            threads.shutdown();
        }
    }
}
