package io.flotilla.broker.kafka.net;

import io.flotilla.broker.produce.ByteBudget;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The bytes of one request, charged to the broker's budget. The buffer grows with the bytes that have arrived, not with the
 * length that the client announced.
 *
 * <p>Threading: filled by one thread; {@link #release} may be called by any.
 */
final class Frame {
    private static final int FIRST_BYTES = 16 << 10;

    /** The buffer grows by this multiple of the received bytes, so that a frame of typical size is not copied. */
    private static final int AHEAD_TIMES = 16;

    /** Beyond this size the buffer only doubles. */
    private static final int AHEAD_BYTES_MAX = 1 << 20;

    private final int size;
    private final boolean waits;
    private final ByteBudget budget;
    private final Overdraft overdraft;
    private final AtomicInteger charged = new AtomicInteger();
    private ByteBuffer bytes;

    /**
     * @param size in bytes
     * @param start its first bytes, fewer than {@code size}; copied
     * @param waits whether it must wait for memory while the budget is exhausted
     */
    Frame(int size, ByteBuffer start, boolean waits, ByteBudget budget, Overdraft overdraft) {
        this.size = size;
        this.bytes = ByteBuffer.allocate(start.remaining()).put(start);
        this.waits = waits;
        this.budget = budget;
        this.overdraft = overdraft;
    }

    /**
     * Consumes the bytes that belong to this frame.
     *
     * @param available called once when memory may be available again
     * @return false if it must wait for memory and has consumed nothing
     */
    boolean take(ByteBuf part, Runnable available) {
        int end = received() + Math.min(part.readableBytes(), size - received());
        if (end > bytes.capacity()) {
            int capacity = (int) Math.min(
                    size,
                    Math.max(FIRST_BYTES, end + Math.max(end, Math.min(AHEAD_BYTES_MAX, (long) AHEAD_TIMES * end))));
            if (!charge(capacity - charged.get(), available)) {
                return false;
            }
            bytes = ByteBuffer.allocate(capacity).put(bytes.flip());
        }
        part.readBytes(bytes.limit(end));
        return true;
    }

    /** A frame that holds no memory yet blocks nobody, so it waits without using the overdraft. */
    private boolean charge(int more, Runnable available) {
        boolean refused = waits
                && budget.isExhausted()
                && !(charged.get() > 0 && overdraft.take(this, available))
                && budget.whenAvailable(available);
        if (!refused) {
            budget.take(more);
            charged.addAndGet(more);
        }
        return !refused;
    }

    int size() {
        return size;
    }

    int received() {
        return bytes.position();
    }

    boolean isWhole() {
        return received() == size;
    }

    /** Returns a new view of the whole request, at position 0. */
    ByteBuffer bytes() {
        return bytes.duplicate().flip();
    }

    /** Returns the memory to the budget. May be called twice. */
    void release() {
        int held = charged.getAndSet(0);
        if (held > 0) {
            budget.release(held);
            overdraft.leave(this);
        }
    }
}
