package io.flotilla.raftlog.raft.ratis.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameWriterTest {
    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);
    private final ByteArrayOutputStream wire = new ByteArrayOutputStream();
    private final List<Integer> capacities = new ArrayList<>();

    private void send(ByteBuf buffer) {
        capacities.add(buffer.capacity());
        wire.writeBytes(ByteBufUtil.getBytes(buffer));
        buffer.release();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void framesAreTheSameWhereverTheBuffersEnd(long seed) throws IOException {
        Random random = new Random(seed);
        ByteArrayOutputStream expected = new ByteArrayOutputStream();

        try (FrameWriter frames = new FrameWriter(allocator, 1 << random.nextInt(24), this::send)) {
            for (int i = 0; i < 100; i++) {
                int aroundBuffers = random.nextInt(3) * FrameWriter.BUFFER_BYTES_MAX - random.nextInt(120);
                Message message = FrameCorpus.append(random, Math.abs(aroundBuffers));
                frames.write(message);
                expected.writeBytes(FrameCorpus.frame(message));
            }
            frames.flush();
        }

        assertThat(Arrays.mismatch(wire.toByteArray(), expected.toByteArray()))
                .as("the first wrong byte with seed %d", seed)
                .isEqualTo(-1);
    }

    @Test
    void shouldPassOnAFrameOfTenBuffersInSmallOnes() throws IOException {
        Message message = FrameCorpus.append(new Random(1), 10 * FrameWriter.BUFFER_BYTES_MAX);

        try (FrameWriter frames = new FrameWriter(allocator, MessageCodec.frameBytes(message), this::send)) {
            frames.write(message);
            frames.flush();
        }

        assertThat(capacities).hasSize(11).containsOnly(FrameWriter.BUFFER_BYTES_MAX);
    }

    @Test
    void shouldPutSmallFramesIntoOneBufferOfTheExpectedSize() throws IOException {
        Message message = FrameCorpus.append(new Random(1), 100);
        int bytes = 50 * MessageCodec.frameBytes(message);

        try (FrameWriter frames = new FrameWriter(allocator, bytes, this::send)) {
            for (int i = 0; i < 50; i++) {
                frames.write(message);
            }
            frames.flush();
        }

        assertThat(capacities).containsExactly(bytes);
    }

    @Test
    void shouldReleaseWhatWasNotFlushed() throws IOException {
        try (FrameWriter frames = new FrameWriter(allocator, 1_000, this::send)) {
            frames.write(FrameCorpus.append(new Random(1), 100));
            assertThat(allocator.metric().usedDirectMemory()).isPositive();
        }

        assertThat(capacities).isEmpty();
        assertThat(allocator.metric().usedDirectMemory()).isZero();
    }
}
