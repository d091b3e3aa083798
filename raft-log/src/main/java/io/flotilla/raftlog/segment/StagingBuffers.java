package io.flotilla.raftlog.segment;

import io.flotilla.raftlog.io.DirectIo;
import java.nio.ByteBuffer;
import java.util.Deque;
import java.util.concurrent.LinkedBlockingDeque;

/**
 * A process-wide pool of direct buffers in which batches are staged before they are written. The Raft entry stays
 * unmodified, one write covers all its batches, and an idle log holds no buffer.
 *
 * <p>Threading: thread-safe.
 */
final class StagingBuffers {
    private static final int BYTES = 512 << 10;
    private static final int KEPT_MAX = 64;

    /** Buffers are allocated several at a time, so that they fill huge pages. */
    private static final int ALLOCATED_BYTES = 4 << 20;

    /** Most recently used first, since that buffer is in the processor's cache. */
    private static final Deque<ByteBuffer> FREE = new LinkedBlockingDeque<>(KEPT_MAX);

    private StagingBuffers() {}

    /** Returns an empty buffer. One that is not released, as after a failure, is garbage-collected. */
    static ByteBuffer borrow() {
        ByteBuffer free = FREE.pollFirst();
        return free != null ? free.clear() : refill();
    }

    /** One thread at a time, or every thread that finds the pool empty would allocate. */
    private static synchronized ByteBuffer refill() {
        ByteBuffer free = FREE.pollFirst();
        if (free != null) {
            return free.clear();
        }
        ByteBuffer memory = DirectIo.allocate(ALLOCATED_BYTES);
        for (int at = BYTES; at < ALLOCATED_BYTES; at += BYTES) {
            FREE.offerLast(memory.slice(at, BYTES));
        }
        return memory.slice(0, BYTES);
    }

    static void release(ByteBuffer buffer) {
        FREE.offerFirst(buffer);
    }
}
