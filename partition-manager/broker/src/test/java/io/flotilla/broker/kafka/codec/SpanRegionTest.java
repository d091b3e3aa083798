package io.flotilla.broker.kafka.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.raftlog.segment.BatchSlice;
import io.flotilla.raftlog.segment.LogSlice;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class SpanRegionTest {
    @Test
    void shouldReleaseItsBufferIfTheReadFails() {
        var allocator = new UnpooledByteBufAllocator(true);
        var withoutFile = new SpanRegion(LogSlice.of(new BatchSlice(ByteBuffer.allocate(100), 1)));

        assertThatThrownBy(() -> withoutFile.readNext(64, allocator)).hasMessageContaining("no file");

        assertThat(allocator.metric().usedDirectMemory()).isZero();
        assertThat(withoutFile.transferred()).isZero();
    }
}
