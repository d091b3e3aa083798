package io.flotilla.raftlog.segment;

import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.raftlog.io.DirectIo;
import io.flotilla.raftlog.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExtentOutputTest {
    /** Around the sizes of a block and of the staging buffer. */
    private static final int[] POSITIONS = {0, 1, 4_095, 4_096, 10_000};

    private static final int[] SIZES = {1, 4_095, 4_096, 8_191, 512 << 10, (512 << 10) + 1, 1_300_000};

    private final Random random = new Random(1);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldWriteItsBytesAndNoOthers(boolean bypassesCache, @TempDir Path directory) throws IOException {
        Path path = directory.resolve("segment");
        for (int position : POSITIONS) {
            for (int size : SIZES) {
                byte[] expected = new byte[position + size + random.nextInt(2) * 5_000];
                random.nextBytes(expected);
                byte[] before = Arrays.copyOf(expected, expected.length > position + size ? expected.length : position);
                Arrays.fill(before, position, Math.min(before.length, position + size), (byte) 0);
                Files.write(path, before);

                int crc = write(
                        path,
                        bypassesCache,
                        position,
                        ByteBuffer.wrap(expected, position, size).slice());

                assertThat(Arrays.mismatch(Files.readAllBytes(path), expected))
                        .as("the first wrong byte after writing %d at %d", size, position)
                        .isEqualTo(-1);
                CRC32C expectedCrc = new CRC32C();
                expectedCrc.update(expected, position, size);
                assertThat(crc).isEqualTo((int) expectedCrc.getValue());
            }
        }
    }

    private int write(Path path, boolean bypassesCache, int position, ByteBuffer bytes) throws IOException {
        Optional<DiskFile> direct =
                bypassesCache && DirectIo.fitsBlocksOf(path) ? DirectIo.open(path) : Optional.empty();
        assumeTrue(direct.isPresent() == bypassesCache, "the file system has no direct I/O");
        int split = random.nextInt(bytes.limit());
        try (DiskFile file = DiskFile.open(path, WRITE);
                ExtentOutput output = new ExtentOutput(file, direct, position)) {
            output.put(bytes.slice(0, split));
            output.put(bytes.position(split));
            output.flush();
            assertThat(output.position()).isEqualTo(position + bytes.limit());
            return output.crc();
        }
    }
}
