package io.flotilla.broker.kafka.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.FileRegion;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/** Copies the next bytes of a file region into a buffer, because TLS cannot use zero-copy transfer. */
final class RegionSlice implements WritableByteChannel {
    private final ByteBuf bytes;

    private RegionSlice(ByteBuf bytes) {
        this.bytes = bytes;
    }

    /**
     * Returns what follows the bytes that the region has transferred so far. The caller releases it.
     *
     * @throws IOException if the file does not have them any more
     */
    static ByteBuf next(FileRegion region, int bytesMax, ByteBufAllocator allocator) throws IOException {
        int count = (int) Math.min(bytesMax, region.count() - region.transferred());
        ByteBuf bytes = allocator.buffer(count, count);
        try {
            while (bytes.isWritable()) {
                if (region.transferTo(new RegionSlice(bytes), region.transferred()) == 0) {
                    throw new EOFException("a file ends " + bytes.writableBytes() + " bytes before its records do");
                }
            }
            return bytes;
        } catch (Throwable failure) {
            bytes.release();
            throw failure;
        }
    }

    @Override
    public int write(ByteBuffer source) {
        int count = Math.min(source.remaining(), bytes.writableBytes());
        bytes.writeBytes(source.slice(source.position(), count));
        source.position(source.position() + count);
        return count;
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void close() {}
}
