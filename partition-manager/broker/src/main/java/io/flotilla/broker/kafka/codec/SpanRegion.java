package io.flotilla.broker.kafka.codec;

import io.flotilla.raftlog.segment.LogSlice;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.FileRegion;
import io.netty.util.AbstractReferenceCounted;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;

/** A Netty file region over a log slice, for zero-copy transfer. Releasing it does not close the slice. */
public final class SpanRegion extends AbstractReferenceCounted implements FileRegion {
    private final LogSlice span;
    private long sent;

    SpanRegion(LogSlice span) {
        this.span = span;
    }

    @Override
    public long position() {
        return 0;
    }

    @Override
    public long count() {
        return span.sizeInBytes();
    }

    @Override
    public long transferred() {
        return sent;
    }

    @Override
    @Deprecated
    public long transfered() {
        return sent;
    }

    @Override
    public long transferTo(WritableByteChannel target, long from) throws IOException {
        long taken = span.transferTo(target, from);
        sent += taken;
        return taken;
    }

    /**
     * Transfers the next bytes into a new buffer, which the caller releases. TLS needs this copy.
     *
     * @throws IOException if the file no longer has them
     */
    public ByteBuf readNext(int bytesMax, ByteBufAllocator allocator) throws IOException {
        int count = (int) Math.min(bytesMax, count() - sent);
        ByteBuf bytes = allocator.directBuffer(count, count);
        try {
            span.read(bytes.nioBuffer(0, count), sent);
        } catch (Throwable failure) {
            bytes.release();
            throw failure;
        }
        sent += count;
        return bytes.writerIndex(count);
    }

    @Override
    public FileRegion retain() {
        super.retain();
        return this;
    }

    @Override
    public FileRegion retain(int increment) {
        super.retain(increment);
        return this;
    }

    @Override
    public FileRegion touch() {
        return this;
    }

    @Override
    public FileRegion touch(Object hint) {
        return this;
    }

    @Override
    protected void deallocate() {}
}
