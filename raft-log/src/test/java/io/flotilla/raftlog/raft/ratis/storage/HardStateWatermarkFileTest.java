package io.flotilla.raftlog.raft.ratis.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.raftlog.partition.StoredExample;
import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HardStateWatermarkFileTest {
    private static final GroupId GROUP = new GroupId(new UUID(0x0102030405060708L, 0x090a0b0c0d0e0f10L));
    private static final HardStateWatermark WATERMARK = new HardStateWatermark(
            5, "2-d2", new LogPosition(5, 42), new LogPosition(3, 17), 0xCAFEBABE, new LogPosition(2, 9));

    @TempDir
    @SuppressWarnings("NullAway.Init") // by JUnit
    private Path directory;

    private static HardStateWatermark flushedTo(long index) {
        return new HardStateWatermark(1, "", new LogPosition(1, index), LogPosition.NONE, 0, LogPosition.NONE);
    }

    private void write(HardStateWatermark... watermarks) throws IOException {
        try (HardStateWatermarkFile file = HardStateWatermarkFile.open(GROUP, directory)) {
            for (HardStateWatermark watermark : watermarks) {
                file.write(watermark);
            }
        }
    }

    private byte[] bytes() throws IOException {
        return Files.readAllBytes(directory.resolve("guard"));
    }

    @Test
    void shouldReadAndWriteTheStoredFormat() throws IOException {
        byte[] stored = StoredExample.read(HardStateWatermarkFileTest.class, "member-guard-1.hex")
                .array(); // the seventh write
        byte[] slots = new byte[2 * HardStateWatermarkFile.SLOT_BYTES];
        System.arraycopy(stored, 0, slots, HardStateWatermarkFile.SLOT_BYTES, stored.length);
        Files.write(directory.resolve("guard"), slots);

        assertThat(HardStateWatermarkFile.read(GROUP, directory)).contains(WATERMARK);
        Files.delete(directory.resolve("guard"));
        write(flushedTo(1), flushedTo(2), flushedTo(3), flushedTo(4), flushedTo(5), flushedTo(6), WATERMARK);
        assertThat(Arrays.copyOfRange(
                        bytes(), HardStateWatermarkFile.SLOT_BYTES, 2 * HardStateWatermarkFile.SLOT_BYTES))
                .isEqualTo(Arrays.copyOf(stored, HardStateWatermarkFile.SLOT_BYTES));
    }

    @Test
    void shouldBeEmptyWithoutAFile() throws IOException {
        assertThat(HardStateWatermarkFile.read(GROUP, directory)).isEmpty();
        assertThat(HardStateWatermarkFile.exists(directory)).isFalse();
    }

    @Test
    void shouldFallBackToTheWriteBeforeATornOne() throws IOException {
        write(flushedTo(1), flushedTo(2), flushedTo(3));
        byte[] whole = bytes();
        for (int at = 0; at < 100; at++) {
            byte[] torn = whole.clone();
            torn[HardStateWatermarkFile.SLOT_BYTES + at] ^=
                    (byte) (1 << (at % 8)); // the third write is in the second slot
            Files.write(directory.resolve("guard"), torn);

            assertThat(HardStateWatermarkFile.read(GROUP, directory))
                    .isPresent()
                    .get()
                    .satisfies(watermark -> assertThat(watermark).isIn(flushedTo(2), flushedTo(3)));
        }
    }

    @Test
    void shouldRestartWhenNoSlotCanBeRead() throws IOException {
        write(flushedTo(1), flushedTo(2));
        Files.write(directory.resolve("guard"), new byte[2 * HardStateWatermarkFile.SLOT_BYTES]);
        assertThat(HardStateWatermarkFile.read(GROUP, directory)).isEmpty();
        Files.write(directory.resolve("guard"), new byte[3]);
        assertThat(HardStateWatermarkFile.read(GROUP, directory)).isEmpty();

        write(flushedTo(3));

        assertThat(HardStateWatermarkFile.read(GROUP, directory)).contains(flushedTo(3));
        assertThat(bytes()).hasSize(2 * HardStateWatermarkFile.SLOT_BYTES);
    }

    @Test
    void shouldRefuseTheWatermarkOfAnotherGroup() throws IOException {
        write(flushedTo(1));

        assertThatThrownBy(() -> HardStateWatermarkFile.read(new GroupId(new UUID(1, 1)), directory))
                .isInstanceOf(DamagedMember.class)
                .hasMessageContaining("holds files of group");
    }
}
