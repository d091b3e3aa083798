package io.flotilla.raftlog.partition.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.raftlog.archive.ArchivedLog;
import io.flotilla.raftlog.archive.ArchivedRange;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.StoredExample;
import io.flotilla.raftlog.partition.rules.AppendTimes;
import io.flotilla.raftlog.partition.rules.BatchInfo;
import io.flotilla.raftlog.partition.rules.BatchMetadata;
import io.flotilla.raftlog.partition.rules.EpochEntry;
import io.flotilla.raftlog.partition.rules.LeaderEpochs;
import io.flotilla.raftlog.partition.rules.PartitionAge;
import io.flotilla.raftlog.partition.rules.PartitionRules;
import io.flotilla.raftlog.partition.rules.ProducerStateEntry;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.segment.LogEnd;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointFileTest {
    private static final PartitionId ID = new PartitionId(new UUID(0x0102030405060708L, 0x090a0b0c0d0e0f10L), 17);

    private static final Checkpoint FULL = new Checkpoint(
            ID,
            new PartitionSettings(1 << 20, 1 << 16),
            new LogPosition(9, 1_234_567),
            new LogEnd(5_000, 4_000, 123_456, 1_700_000_000_000L),
            new PartitionRules.State(
                    40,
                    5_000,
                    new LeaderEpochs(List.of(new EpochEntry(2, 0), new EpochEntry(9, 4_321))),
                    List.of(
                            new ProducerStateEntry(77, (short) 3, List.of(new BatchMetadata(5, 10, 100, 2, 1_000))),
                            new ProducerStateEntry(
                                    12,
                                    (short) 0,
                                    List.of(
                                            new BatchMetadata(Integer.MAX_VALUE, 1, 4_500, 9, 2_000),
                                            new BatchMetadata(0, 7, 4_600, 9, 3_000))))));

    @Test
    void shouldReadWhatItWrote(@TempDir Path directory) throws IOException {
        CheckpointFile.write(directory, Checkpoint.initial(ID, PartitionSettings.DEFAULT));
        assertThat(CheckpointFile.read(directory, ID)).isEqualTo(Checkpoint.initial(ID, PartitionSettings.DEFAULT));

        CheckpointFile.write(directory, FULL);
        assertThat(CheckpointFile.read(directory, ID)).isEqualTo(FULL);
        assertThat(directory.toFile().list()).containsExactly("checkpoint");
    }

    @Test
    void shouldReadTheFormOfVersionOne(@TempDir Path directory) throws IOException {
        ByteBuffer stored = StoredExample.read(getClass(), "checkpoint-1.hex");
        Files.write(directory.resolve("checkpoint"), bytesOf(stored));

        assertThat(CheckpointFile.read(directory, ID)).isEqualTo(FULL);
        assertThat(CheckpointFile.encode(FULL)).isEqualTo(stored);
    }

    @Test
    void shouldKeepTheArchiveInVersionSixEvenWithoutAnAge() {
        var segment = new ArchivedRange("a/segments/first", 0, 0, FULL.end().endOffset(), 140, 60, 500, 555);
        ArchivedLog archive = ArchivedLog.NONE
                .with(1, List.of(segment), FULL.logStartOffset())
                .withLocalStart(FULL.end().activeBase(), 555);
        Checkpoint checkpoint = FULL.with(archive);

        ByteBuffer file = CheckpointFile.encode(checkpoint);

        assertThat(file.getInt(4)).isEqualTo(6);
        assertThat(CheckpointFile.decode(file)).isEqualTo(checkpoint);
    }

    @Test
    void shouldKeepTheTimestampsOfProducersInVersionFour() {
        PartitionRules rules = PartitionRules.from(PartitionRules.State.EMPTY);
        rules.enableTimeTracking(1_000);
        var unusedOld = rules.apply(new BatchInfo(7, (short) 0, 0, 1), 1, 1_000);
        var unusedNew = rules.apply(new BatchInfo(7, (short) 0, 1, 1, 555, false), 1, 1_000);
        Checkpoint checkpoint =
                new Checkpoint(ID, FULL.settings(), FULL.position(), new LogEnd(2, 0, 140, 555), rules.state());

        ByteBuffer file = CheckpointFile.encode(checkpoint);

        assertThat(file.getInt(4)).isEqualTo(4);
        assertThat(CheckpointFile.decode(file)).isEqualTo(checkpoint);
    }

    @Test
    void shouldKeepTheTimesOfAPartitionInVersionTwo(@TempDir Path directory) throws IOException {
        List<ProducerStateEntry> producers = FULL.state().producers().stream()
                .map(producer -> new ProducerStateEntry(
                        producer.producerId(), producer.epoch(), producer.batches(), producer.producerId()))
                .toList();
        Checkpoint aged = new Checkpoint(
                ID,
                FULL.settings(),
                FULL.position(),
                FULL.end(),
                new PartitionRules.State(
                        40,
                        5_000,
                        FULL.state().epochs(),
                        producers,
                        Optional.of(new PartitionAge(3_000, 90)),
                        AppendTimes.beginningAt(30, 1_000).with(4_000, 2_000).with(5_000, 99_000)));

        CheckpointFile.write(directory, aged);

        assertThat(CheckpointFile.read(directory, ID)).isEqualTo(aged);
        assertThat(CheckpointFile.encode(aged)).isEqualTo(StoredExample.read(getClass(), "checkpoint-2.hex"));
    }

    @Test
    void shouldRefuseAFileWithAnyByteChanged(@TempDir Path directory) throws IOException {
        Random random = new Random(3);
        byte[] whole = bytesOf(CheckpointFile.encode(FULL));
        for (int at = 0; at < whole.length; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= (byte) (1 << random.nextInt(8));
            Files.write(directory.resolve("checkpoint"), damaged);

            assertThatThrownBy(() -> CheckpointFile.read(directory, ID))
                    .as("byte %d", at)
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void shouldRefuseAFileOfAnyOtherLength(@TempDir Path directory) throws IOException {
        byte[] whole = bytesOf(CheckpointFile.encode(FULL));
        for (int length = 0; length < whole.length; length += 7) {
            Files.write(directory.resolve("checkpoint"), Arrays.copyOf(whole, length));

            assertThatThrownBy(() -> CheckpointFile.read(directory, ID)).isInstanceOf(IOException.class);
        }
    }

    private static byte[] bytesOf(ByteBuffer file) {
        byte[] bytes = new byte[file.remaining()];
        file.duplicate().get(bytes);
        return bytes;
    }
}
