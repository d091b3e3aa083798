package io.flotilla.raftlog.partition.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.StoredExample;
import io.flotilla.raftlog.segment.CorruptLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stored incarnation marker stays readable, and a corrupt one is never guessed at. */
class IncarnationMarkerTest {
    private static final IncarnationMarker MARK = new IncarnationMarker(3, 2, 420);

    @TempDir
    @SuppressWarnings("NullAway.Init") // set before each test
    private Path directory;

    private Path file() {
        return directory.resolve("incarnation");
    }

    @Test
    void shouldReadAndWriteWhatVersion1Stored() throws IOException {
        ByteBuffer example = StoredExample.read(getClass(), "incarnation-mark-1.hex");
        byte[] stored = new byte[example.remaining()];
        example.get(stored);
        Files.write(file(), stored);

        assertThat(IncarnationMarker.read(directory)).isEqualTo(MARK);
        MARK.write(directory);
        assertThat(file()).hasBinaryContent(stored);
    }

    @Test
    void shouldNeedNoFileForTheFirstIncarnation() throws IOException {
        IncarnationMarker.FIRST.write(directory);

        assertThat(file()).doesNotExist();
        assertThat(IncarnationMarker.read(directory)).isEqualTo(IncarnationMarker.FIRST);
        assertThat(IncarnationMarker.FIRST.isUnfinished()).isFalse();
    }

    @Test
    void shouldRefuseEveryFlippedBit() throws IOException {
        MARK.write(directory);
        byte[] good = Files.readAllBytes(file());
        for (int bit = 0; bit < good.length * 8; bit++) {
            byte[] bad = good.clone();
            bad[bit / 8] ^= (byte) (1 << bit % 8);
            Files.write(file(), bad);

            assertThatThrownBy(() -> IncarnationMarker.read(directory))
                    .as("bit %d", bit)
                    .isInstanceOf(CorruptLog.class);
        }
    }

    @Test
    void shouldNameEachIncarnationsGroupTheSameForEver() {
        PartitionId id = new PartitionId(UUID.fromString("00112233-4455-6677-8899-aabbccddeeff"), 7);

        assertThat(id.groupId()).hasToString("e5384ad7-710f-3af2-b65a-0dc48649e8f0");
        assertThat(id.groupId(0)).isEqualTo(id.groupId());
        assertThat(id.groupId(1)).hasToString("72e6853e-5e4d-3f9d-8df3-3015b98dfb05");
        assertThat(id.groupId(2)).hasToString("145b6bc4-56ae-3cab-adee-a758edc9d651");
    }
}
