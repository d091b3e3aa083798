package io.flotilla.raftlog.raft.ratis.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the bytes of a connection into frames, and passes on only frames whose checksums match. The array for a
 * frame's content is allocated once, at its final size, after the header has been validated.
 *
 * <p>Threading: confined to the connection's event loop.
 */
final class FrameReader {
    /** Receives the decoded frames. */
    interface Listener {
        /**
         * Called with a header before its content is read.
         *
         * @return false to skip the content
         * @throws BadFrameException to close the connection
         */
        boolean header(FrameHeader header) throws BadFrameException;

        /** @param content owned by the listener */
        void frame(FrameHeader header, byte[] content) throws BadFrameException;
    }

    private static final byte[] NO_BYTES = {};

    private final Listener frames;
    private final ByteBuf headerBytes = Unpooled.buffer(FrameHeader.BYTES, FrameHeader.BYTES);
    private final CRC32C crc = new CRC32C();
    private @Nullable FrameHeader header;
    private byte[] content = NO_BYTES;
    private int filled;
    private int toSkip;

    FrameReader(Listener frames) {
        this.frames = frames;
    }

    /** Consumes all bytes of the buffer. The caller releases it. */
    void read(ByteBuf in) throws BadFrameException {
        while (in.isReadable()) {
            if (toSkip > 0) {
                int skipped = Math.min(toSkip, in.readableBytes());
                in.skipBytes(skipped);
                toSkip -= skipped;
            } else if (header == null) {
                readHeader(in);
            } else {
                readContent(in, header);
            }
        }
    }

    private void readHeader(ByteBuf in) throws BadFrameException {
        in.readBytes(headerBytes, Math.min(headerBytes.writableBytes(), in.readableBytes()));
        if (headerBytes.isWritable()) {
            return;
        }
        FrameHeader read = FrameHeader.read(headerBytes);
        headerBytes.clear();
        if (!frames.header(read)) {
            toSkip = read.length();
        } else if (read.length() == 0) {
            frames.frame(read, NO_BYTES);
        } else {
            header = read;
            content = new byte[read.length()];
            filled = 0;
            crc.reset();
        }
    }

    private void readContent(ByteBuf in, FrameHeader ofContent) throws BadFrameException {
        int count = Math.min(content.length - filled, in.readableBytes());
        in.readBytes(content, filled, count);
        crc.update(content, filled, count); // while they are in the processor's cache
        filled += count;
        if (filled == content.length) {
            byte[] complete = content;
            content = NO_BYTES;
            header = null;
            ofContent.check((int) crc.getValue());
            frames.frame(ofContent, complete);
        }
    }
}
