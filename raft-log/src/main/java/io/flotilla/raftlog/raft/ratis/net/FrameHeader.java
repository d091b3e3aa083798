package io.flotilla.raftlog.raft.ratis.net;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * The header of every frame: {@value #BYTES} bytes, big-endian.
 *
 * <p>Frames have their own checksums because TCP's 16-bit checksum misses one in thousands of corrupt packets, and one
 * wrong bit in a response can make a leader count a follower for entries that it does not have. The header has a
 * separate checksum, so that the reader never waits for a corrupt length.
 *
 * <table>
 *   <caption>Layout</caption>
 *   <tr><th>Bytes</th><th>Field</th></tr>
 *   <tr><td>0-1</td><td>magic {@value #MAGIC}</td></tr>
 *   <tr><td>2</td><td>version {@value #VERSION}</td></tr>
 *   <tr><td>3</td><td>code: that of a {@link MessageType}, or one of {@link Control}</td></tr>
 *   <tr><td>4-7</td><td>length of the content, 0 or more</td></tr>
 *   <tr><td>8-23</td><td>group</td></tr>
 *   <tr><td>24-31</td><td>call id; in a control frame, the highest code of a message type that the sender knows</td></tr>
 *   <tr><td>32-35</td><td>CRC-32C of the content</td></tr>
 *   <tr><td>36-39</td><td>CRC-32C of the bytes before</td></tr>
 * </table>
 *
 * @param code unsigned
 */
record FrameHeader(int code, int length, UUID group, long call, int contentCrc) {
    static final int BYTES = 40;
    static final int MAGIC = 0xF107;
    static final int VERSION = 2;

    private static final int CRC_AT = 36;

    /** The first two bytes of a TLS ClientHello. */
    private static final int TLS_MAGIC = 0x1603;

    private static final int CODE_MASK = 0xFF;

    /** The codes of control frames, which carry no Raft message. */
    static final class Control {
        /** The first frame, sent by the side that connected. It contains a {@link Hello}. */
        static final int HELLO = 0xF0;
        /** The response to {@link #HELLO}. It also contains a {@link Hello}. */
        static final int WELCOME = 0xF1;
        /** A keepalive request. */
        static final int PING = 0xF2;
        /** A keepalive response. */
        static final int PONG = 0xF3;

        private Control() {}
    }

    static FrameHeader control(int code, byte[] content) {
        return new FrameHeader(
                code, content.length, Message.MULTI_GROUP, MessageType.CODE_MAX, crcOf(ByteBuffer.wrap(content)));
    }

    static FrameHeader of(Message.Envelope envelope, int length, int contentCrc) {
        return new FrameHeader(envelope.kind().code(), length, envelope.group(), envelope.call(), contentCrc);
    }

    /** @param bytes read from position to limit, which are not changed */
    static int crcOf(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate());
        return (int) crc.getValue();
    }

    void write(ByteBuf out) {
        int start = out.writerIndex();
        out.writeShort(MAGIC);
        out.writeByte(VERSION);
        out.writeByte(code);
        out.writeInt(length);
        out.writeLong(group.getMostSignificantBits());
        out.writeLong(group.getLeastSignificantBits());
        out.writeLong(call);
        out.writeInt(contentCrc);
        out.writeInt(crcOf(out.nioBuffer(start, CRC_AT)));
    }

    /**
     * Reads a header.
     *
     * @param in has at least {@link #BYTES} readable bytes
     * @throws BadFrameException if the bytes are not a valid header, or their checksum does not match
     */
    static FrameHeader read(ByteBuf in) throws BadFrameException {
        int crc = crcOf(in.nioBuffer(in.readerIndex(), CRC_AT));
        int magic = in.readUnsignedShort();
        if (magic == TLS_MAGIC) {
            throw new BadFrameException(
                    RejectionCounter.Reason.OTHER_ENCRYPTION,
                    "it speaks TLS, which this server has no certificate for");
        }
        if (magic != MAGIC) {
            throw new BadFrameException(
                    RejectionCounter.Reason.MALFORMED, "it begins with " + Integer.toHexString(magic));
        }
        int version = in.readUnsignedByte();
        if (version != VERSION) {
            throw new BadFrameException(
                    RejectionCounter.Reason.OTHER_VERSION, "version " + version + ", this server has " + VERSION);
        }
        int code = in.readByte() & CODE_MASK;
        int length = in.readInt();
        FrameHeader header =
                new FrameHeader(code, length, new UUID(in.readLong(), in.readLong()), in.readLong(), in.readInt());
        if (in.readInt() != crc) {
            throw new BadFrameException(RejectionCounter.Reason.DAMAGED, "the checksum of a header does not match");
        }
        if (length < 0) {
            throw new BadFrameException(RejectionCounter.Reason.MALFORMED, "length " + length);
        }
        return header;
    }

    /** @throws BadFrameException if the checksum of the content does not match */
    void check(int receivedCrc) throws BadFrameException {
        if (receivedCrc != contentCrc) {
            throw new BadFrameException(
                    RejectionCounter.Reason.DAMAGED,
                    "the checksum of " + length + " bytes does not match, code " + Integer.toHexString(code));
        }
    }
}
