package io.flotilla.raftlog.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExtentWriterTest {
    /** More than a staging buffer holds. */
    private static final int VALUE_BYTES = 700_000;

    private ExtentWriter writer;

    @BeforeEach
    void createSegment(@TempDir Path directory) throws IOException {
        Files.createFile(directory.resolve(Segment.nameOf(0)));
        writer = new ExtentWriter(directory);
    }

    @AfterEach
    void closeSegment() throws IOException {
        writer.sync();
    }

    private static ByteBuffer batch(long seed) {
        byte[] value = new byte[VALUE_BYTES];
        new Random(seed).nextBytes(value);
        BatchBuilder builder = new BatchBuilder(Compression.NONE, 1 << 20);
        assertThat(builder.tryAppend(1, null, value, List.of())).isTrue();
        return builder.build(-1, (short) -1, -1);
    }

    @Test
    void shouldWriteBatchesWithTheirOffsetsAndLeaderEpoch() throws IOException {
        ByteBuffer first = batch(1);
        ByteBuffer second = batch(2);

        Extent extent = writer.write(0, 0, 40, 7, List.of(RecordBatch.at(first, 0), RecordBatch.at(second, 0)));

        RecordBatch.place(first, 0, 40, 7);
        RecordBatch.place(second, 0, 41, 7);
        assertThat(RecordBatch.in(writer.read(extent)))
                .extracting(RecordBatch::buffer)
                .containsExactly(first, second);
    }

    /** Nothing else checks the batches of a sideloaded entry. */
    @ParameterizedTest
    @ValueSource(ints = {17, 21, 60, 600_000, VALUE_BYTES})
    void shouldRefuseABatchThatDoesNotMatchItsCrc(int flippedByte) {
        ByteBuffer corrupt = batch(2);
        corrupt.put(flippedByte, (byte) (corrupt.get(flippedByte) ^ 1));

        assertThatThrownBy(() ->
                        writer.write(0, 0, 40, 7, List.of(RecordBatch.at(batch(1), 0), RecordBatch.at(corrupt, 0))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("offset 41")
                .hasMessageContaining("CRC-32C");
    }
}
