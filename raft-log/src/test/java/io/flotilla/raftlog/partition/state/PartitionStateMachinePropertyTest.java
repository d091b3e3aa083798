package io.flotilla.raftlog.partition.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.index.InMemoryIndexStore;
import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.StorageSettings;
import io.flotilla.raftlog.partition.TestBatches;
import io.flotilla.raftlog.partition.rules.AppendTimes;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.segment.SegmentedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas that applied the same entries are equal byte by byte, whatever else happened to them. */
class PartitionStateMachinePropertyTest {
    private static final PartitionId ID = new PartitionId(new UUID(1, 2), 0);
    private static final int ENTRIES = 250;

    private final Path root;

    PartitionStateMachinePropertyTest(@TempDir Path root) {
        this.root = root;
    }

    /** Runs background tasks only when the test asks, so that none of them writes while files are copied. */
    private static final class QueuedScheduler implements FlushScheduler {
        private final Queue<Runnable> tasks = new ArrayDeque<>();

        @Override
        public PeriodicTask schedulePeriodic(Runnable task) {
            return () -> {};
        }

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        void runAll() {
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
        }
    }

    /** One replica and the crashes that it recovers from. */
    private static final class Replica implements PartitionStateMachine.Owner, AutoCloseable {
        private final Path root;
        private final LogIndex index = new InMemoryIndexStore().of(ID.groupId());
        private final QueuedScheduler scheduler = new QueuedScheduler();
        private int lives;
        private Path directory;
        private PartitionStateMachine state;
        private @Nullable Throwable failure;
        private @Nullable SegmentedLog log;
        private int toldBeforeSeen;

        Replica(Path root) throws IOException {
            this.root = root;
            this.directory = Files.createDirectories(root.resolve("life-0"));
            CheckpointFile.write(directory, Checkpoint.initial(ID, new PartitionSettings(64 << 10, 64 << 10)));
            this.state = newState();
            assertThat(state.open().isNone()).isTrue();
        }

        private PartitionStateMachine newState() {
            return new PartitionStateMachine(
                    ID, directory, index, StorageSettings.DEFAULT, scheduler, System::nanoTime, this);
        }

        void checkpoint(LogPosition applied) throws IOException {
            var _ = state.checkpoint();
            scheduler.runAll();
            assertThat(CheckpointFile.read(directory, ID).position()).isEqualTo(applied);
        }

        /** Goes on with a copy of the files in which what lies behind the checkpoint is torn. Returns the next index. */
        int crash(Random random) throws IOException {
            Path copy = Files.createDirectories(root.resolve("life-" + ++lives));
            Checkpoint checkpoint = CheckpointFile.read(directory, ID);
            for (Path file : filesOf(directory)) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
            state.close();
            for (Path file : filesOf(copy)) {
                if (file.endsWith(String.format("%020d.log", checkpoint.end().activeBase())) && random.nextBoolean()) {
                    byte[] durable = new byte[checkpoint.end().activeBytes()];
                    ByteBuffer.wrap(Files.readAllBytes(file)).get(durable);
                    Files.write(file, durable);
                    Files.write(file, new byte[random.nextInt(500)], StandardOpenOption.APPEND);
                }
            }
            if (random.nextBoolean()) {
                index.clear();
            }
            directory = copy;
            state = newState();
            return (int) state.open().index() + 1;
        }

        Map<String, ByteBuffer> segments() throws IOException {
            Map<String, ByteBuffer> segments = new TreeMap<>();
            for (Path file : filesOf(directory)) {
                if (file.toString().endsWith(".log")) {
                    segments.put(file.getFileName().toString(), ByteBuffer.wrap(Files.readAllBytes(file)));
                }
            }
            return segments;
        }

        private static List<Path> filesOf(Path directory) throws IOException {
            try (Stream<Path> files = Files.list(directory)) {
                return files.toList();
            }
        }

        @Override
        public void close() throws IOException {
            state.close();
            assertThat(failure).isNull();
        }

        @Override
        public void opened(SegmentedLog opened, LogPosition position) {
            log = opened;
        }

        @Override
        public void appendTimes(AppendTimes times) {
            if (log != null && times.newest().endOffset() > log.end().endOffset()) {
                toldBeforeSeen++;
            }
        }

        @Override
        public void advanced(LogPosition position) {}

        @Override
        public void leadershipChanged(Leadership leadership) {}

        @Override
        public void failed(Throwable cause) {
            failure = cause;
        }

        @Override
        public boolean hasFailed() {
            return failure != null;
        }

        @Override
        public void closed() {}
    }

    @Test
    void shouldNotApplyABatchThatDoesNotMatchItsCrc() throws IOException {
        BatchBuilder builder = new BatchBuilder(Compression.NONE, 1 << 10);
        assertThat(builder.tryAppend(1, null, new byte[100], List.of())).isTrue();
        ByteBuffer corrupt = builder.build(-1, (short) -1, -1).put(100, (byte) 1);
        ByteBuffer entry = ID.entries().append(1, 0, List.of(corrupt));

        try (Replica replica = new Replica(root)) {
            assertThatThrownBy(() -> replica.state.apply(positionOf(0), entry))
                    .rootCause()
                    .hasMessageContaining("CRC-32C");

            assertThat(replica.hasFailed()).isTrue();
            assertThat(replica.segments().values()).noneMatch(ByteBuffer::hasRemaining);
            replica.failure = null;
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldEndWithTheSameBytesAndAnswersAfterAnyHistory(long seed) throws IOException {
        Random random = new Random(seed);
        List<ByteBuffer> entries = randomEntries(random);
        List<Object> answers = new ArrayList<>();
        try (Replica steady = new Replica(root.resolve("steady"));
                Replica troubled = new Replica(root.resolve("troubled"))) {
            for (int index = 0; index < ENTRIES; index++) {
                answers.add(steady.state.apply(positionOf(index), entries.get(index)));
            }

            int crashes = 0;
            for (int index = 0; index < ENTRIES; ) {
                assertThat(troubled.state.apply(positionOf(index), entries.get(index)))
                        .as("seed %d index %d", seed, index)
                        .isEqualTo(answers.get(index));
                int next = index + 1;
                switch (random.nextInt(crashes < 20 ? 15 : 1_000_000)) {
                    case 0, 1 -> troubled.checkpoint(positionOf(index));
                    case 2 -> {
                        next = troubled.crash(random);
                        crashes++;
                    }
                    default -> {}
                }
                index = next;
            }

            steady.state.close();
            troubled.state.close();
            assertThat(troubled.segments()).as("seed %d", seed).isEqualTo(steady.segments());
            assertThat(steady.segments()).as("seed %d", seed).hasSizeGreaterThan(2);
            assertThat(steady.segments()).as("seed %d", seed).doesNotContainKey("00000000000000000000.log");
            assertThat(crashes).as("seed %d", seed).isPositive();
            assertThat(steady.toldBeforeSeen)
                    .as("append times told before retention sees the records, seed %d", seed)
                    .isPositive();
        }
    }

    private static LogPosition positionOf(int index) {
        return new LogPosition(1 + index / 40, index);
    }

    private static List<ByteBuffer> randomEntries(Random random) {
        int[] sequences = new int[3];
        List<ByteBuffer> entries = new ArrayList<>();
        long offsetsMax = 0;
        for (int index = 0; index < ENTRIES; index++) {
            if (random.nextInt(12) == 0) {
                boolean all = index < ENTRIES / 2 && random.nextInt(5) == 0;
                long target = all ? offsetsMax : random.nextLong(offsetsMax / 3 + 1);
                entries.add(ID.entries().advanceLogStart(5_000 + index, target).asReadOnlyBuffer());
                continue;
            }
            List<ByteBuffer> batches = new ArrayList<>();
            for (int left = 1 + random.nextInt(5); left > 0; left--) {
                if (random.nextBoolean()) {
                    batches.add(TestBatches.random(random, 1_000 + index));
                } else {
                    int producer = random.nextInt(sequences.length);
                    int back = random.nextInt(4) == 0 ? random.nextInt(8) : 0;
                    int sequence = Math.max(0, sequences[producer] - back);
                    batches.add(TestBatches.numbered(producer, (short) 0, sequence, 1_000 + index, "v" + sequence));
                    sequences[producer] = Math.max(sequences[producer], sequence + 1);
                }
            }
            for (ByteBuffer batch : batches) {
                offsetsMax += RecordBatch.at(batch, 0).lastOffsetDelta() + 1;
            }
            assertThat(batches).allSatisfy(batch -> RecordBatch.at(batch, 0).checkCrc());
            int featureLevel = index < ENTRIES / 3 ? 1 : Feature.PRODUCER_EXPIRY.level();
            entries.add(
                    ID.entries().append(featureLevel, 5_000 + index, batches).asReadOnlyBuffer());
        }
        return entries;
    }
}
