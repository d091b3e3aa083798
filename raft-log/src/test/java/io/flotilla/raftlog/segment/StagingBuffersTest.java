package io.flotilla.raftlog.segment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs alone, because all logs of the process share the buffers. */
@Isolated
class StagingBuffersTest {
    private static final int KEPT_MAX = 64;

    /** Fills the pool first, so that the number of its buffers is known. */
    @BeforeEach
    void emptyPool() {
        for (int index = 0; index < KEPT_MAX; index++) {
            StagingBuffers.release(ByteBuffer.allocate(0));
        }
        assertThat(Stream.generate(StagingBuffers::borrow).limit(KEPT_MAX)).hasSize(KEPT_MAX);
    }

    @Test
    void shouldNeverLendTheSameMemoryTwice() {
        List<ByteBuffer> borrowed =
                Stream.generate(StagingBuffers::borrow).limit(KEPT_MAX).toList();

        for (int index = 0; index < KEPT_MAX; index++) {
            ByteBuffer buffer = borrowed.get(index);
            buffer.putInt(0, index).putInt(buffer.capacity() - Integer.BYTES, index);
        }

        for (int index = 0; index < KEPT_MAX; index++) {
            ByteBuffer buffer = borrowed.get(index);
            assertThat(List.of(buffer.getInt(0), buffer.getInt(buffer.capacity() - Integer.BYTES)))
                    .containsOnly(index);
        }
    }

    @Test
    void shouldAllocateOnceForThreadsThatFindThePoolEmptyTogether() throws Exception {
        int buffersPerAllocation = 8;
        CyclicBarrier together = new CyclicBarrier(buffersPerAllocation);
        Callable<ByteBuffer> borrower = () -> {
            together.await();
            return StagingBuffers.borrow();
        };
        ExecutorService threads = Executors.newFixedThreadPool(buffersPerAllocation);
        try {
            for (Future<ByteBuffer> borrowed : threads.invokeAll(Collections.nCopies(buffersPerAllocation, borrower))) {
                assertThat(borrowed.get().isDirect()).isTrue();
            }
        } finally {
            threads.shutdown();
        }

        for (int index = 0; index < KEPT_MAX; index++) {
            StagingBuffers.release(ByteBuffer.allocate(0));
        }
        assertThat(Stream.generate(StagingBuffers::borrow).limit(KEPT_MAX))
                .as("no spare buffer was in the pool")
                .noneMatch(ByteBuffer::isDirect);
    }

    @Test
    void shouldKeepTheFirstOfTenTimesTheBuffersThatFit() {
        List<ByteBuffer> kept =
                Stream.generate(StagingBuffers::borrow).limit(KEPT_MAX).toList();

        kept.forEach(StagingBuffers::release);
        for (int surplus = 0; surplus < 9 * KEPT_MAX; surplus++) {
            StagingBuffers.release(ByteBuffer.allocate(0));
        }

        for (int index = KEPT_MAX - 1; index >= 0; index--) {
            assertThat(StagingBuffers.borrow()).isSameAs(kept.get(index));
        }
        assertThat(StagingBuffers.borrow().isDirect()).as("a new buffer").isTrue();
    }
}
