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

    /** Most recently used first, since that buffer is in the processor's cache. */
    private static final Deque<ByteBuffer> FREE = new LinkedBlockingDeque<>(KEPT_MAX);

    private StagingBuffers() {}

    /** Returns an empty buffer. One that is not released, as after a failure, is garbage-collected. */
    static ByteBuffer borrow() {
        ByteBuffer free = FREE.pollFirst();
        return free == null ? DirectIo.allocate(BYTES) : free.clear();
    }

    static void release(ByteBuffer buffer) {
        FREE.offerFirst(buffer);
    }
}
