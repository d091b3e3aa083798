package io.flotilla.broker.kafka.net;

import io.flotilla.broker.produce.ByteBudget;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One request's bytes, and what they cost of the broker's budget. It has memory for what has come, and not for what its client
 * says will come.
 *
 * <p>Threading: filled by one thread; {@link #release} may be called by any.
 */
final class Frame {
    private static final int FIRST_BYTES = 16 << 10;

    /** A frame makes room for so many times what has come, so that one of a usual size is not copied as it grows. */
    private static final int AHEAD_TIMES = 16;

    /** Beyond so much room, it only doubles. */
    private static final int AHEAD_BYTES_MAX = 1 << 20;

    private final int size;
    private final boolean waits;
    private final ByteBudget budget;
    private final Overdraft overdraft;
    private final AtomicInteger charged = new AtomicInteger();
    private ByteBuffer bytes;

    /**
     * @param size  in bytes
     * @param start its first bytes, fewer than {@code size}; copied
     * @param waits whether it gets memory only while the budget has some
     */
    Frame(int size, ByteBuffer start, boolean waits, ByteBudget budget, Overdraft overdraft) {
        this.size = size;
        this.bytes = ByteBuffer.allocate(start.remaining()).put(start);
        this.waits = waits;
        this.budget = budget;
        this.overdraft = overdraft;
    }

    /**
     * Takes what belongs to it.
     *
     * @param available called once when there may be memory again
     * @return false if it has to wait for that, and has taken nothing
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

    /** One that holds nothing yet just waits: it is in nobody's way. */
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

    /** The whole request; its position is 0 for each caller. */
    ByteBuffer bytes() {
        return bytes.duplicate().flip();
    }

    /** Gives the budget back; a second time does nothing. */
    void release() {
        int held = charged.getAndSet(0);
        if (held > 0) {
            budget.release(held);
            overdraft.leave(this);
        }
    }
}
