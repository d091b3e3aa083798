package io.flotilla.broker.kafka.codec;

import io.flotilla.raftlog.segment.LogSlice;
import io.netty.channel.FileRegion;
import io.netty.util.AbstractReferenceCounted;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;

/** A Netty file region over a log slice, for zero-copy transfer. Releasing it does not close the slice. */
final class SpanRegion extends AbstractReferenceCounted implements FileRegion {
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
