package io.flotilla.raftlog.raft.ratis.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes messages as consecutive frames, in direct buffers that fit into the processor's cache. Small frames share a
 * buffer, and a large one is spread over several. Each buffer is passed on as soon as it is full, so the kernel copies
 * from the cache, and the allocator hands out the same memory again.
 *
 * <p>Threading: confined to one thread.
 */
final class FrameWriter extends OutputStream {
    static final int BUFFER_BYTES_MAX = 256 << 10;

    private final ByteBufAllocator allocator;
    private final int bufferBytes;
    private final Consumer<ByteBuf> sink;
    private @Nullable ByteBuf buffer;

    /**
     * @param expectedBytes an estimate of all frames together
     * @param sink takes ownership of each buffer
     */
    FrameWriter(ByteBufAllocator allocator, long expectedBytes, Consumer<ByteBuf> sink) {
        this.allocator = allocator;
        this.bufferBytes = (int) Math.min(BUFFER_BYTES_MAX, expectedBytes);
        this.sink = sink;
    }

    /** After a failure, the bytes that were passed on may end within a frame. */
    void write(Message message) throws IOException {
        int frameBytes = MessageCodec.frameBytes(message);
        if (frameBytes <= BUFFER_BYTES_MAX) {
            MessageCodec.encode(message, spaceFor(frameBytes, frameBytes));
        } else {
            MessageCodec.headerOf(message).write(spaceFor(FrameHeader.BYTES, frameBytes));
            MessageCodec.writeContent(message, this);
        }
    }

    @Override
    public void write(int oneByte) {
        spaceFor(1, 1).writeByte(oneByte);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        for (int at = offset; at < offset + length; ) {
            ByteBuf target = spaceFor(1, BUFFER_BYTES_MAX);
            int count = Math.min(offset + length - at, target.writableBytes());
            target.writeBytes(bytes, at, count);
            at += count;
        }
    }

    private ByteBuf spaceFor(int bytesMin, int wantedBytes) {
        ByteBuf current = buffer;
        if (current == null || current.writableBytes() < bytesMin) {
            flush();
            int capacity = Math.max(Math.max(bytesMin, bufferBytes), Math.min(BUFFER_BYTES_MAX, wantedBytes));
            current = allocator.directBuffer(capacity, capacity);
            buffer = current;
        }
        return current;
    }

    /** Passes on the buffered bytes. */
    @Override
    public void flush() {
        ByteBuf full = buffer;
        if (full != null) {
            buffer = null;
            sink.accept(full);
        }
    }

    /** Discards the buffered bytes. */
    @Override
    public void close() {
        ByteBuf unsent = buffer;
        if (unsent != null) {
            buffer = null;
            unsent.release();
        }
    }
}
