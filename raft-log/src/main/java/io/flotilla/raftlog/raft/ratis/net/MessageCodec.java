package io.flotilla.raftlog.raft.ratis.net;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ExtensionRegistryLite;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * Encodes and decodes the content of frames. A single part is written as it is; each part of a multi-group message is
 * prefixed with its length.
 *
 * <p>Entries are copied once when sent, into the socket's write buffer, and once when received, out of its read buffer.
 * A received message owns its array, so its entries are slices of that array.
 */
final class MessageCodec {
    private MessageCodec() {}

    /** Returns the length of the whole frame. */
    static int frameBytes(Message message) {
        return FrameHeader.BYTES + contentBytes(message);
    }

    private static int contentBytes(Message message) {
        if (!message.kind().isMultiGroup()) {
            return message.part().getSerializedSize();
        }
        int bytes = 0;
        for (MessageLite part : message.parts()) {
            bytes += CodedOutputStream.computeMessageSizeNoTag(part);
        }
        return bytes;
    }

    /** Appends the whole frame to a buffer that has space for it. */
    static void encode(Message message, ByteBuf target) throws IOException {
        int length = contentBytes(message);
        ByteBuffer content = target.nioBuffer(target.writerIndex() + FrameHeader.BYTES, length);
        CodedOutputStream out = CodedOutputStream.newInstance(content.duplicate());
        writeContent(message, out);
        out.checkNoSpaceLeft();
        FrameHeader.of(message.envelope(), length, FrameHeader.crcOf(content)).write(target);
        target.writerIndex(target.writerIndex() + length);
    }

    /** Computes a frame's header without copying its entries. */
    static FrameHeader headerOf(Message message) throws IOException {
        CRC32C crc = new CRC32C();
        writeContent(message, new CheckedOutputStream(OutputStream.nullOutputStream(), crc));
        return FrameHeader.of(message.envelope(), contentBytes(message), (int) crc.getValue());
    }

    /** Writes what follows the header. The stream gets the arrays of large entries, not copies. */
    static void writeContent(Message message, OutputStream target) throws IOException {
        writeContent(message, CodedOutputStream.newInstance(target));
    }

    private static void writeContent(Message message, CodedOutputStream out) throws IOException {
        if (message.kind().isMultiGroup()) {
            for (MessageLite part : message.parts()) {
                out.writeMessageNoTag(part);
            }
        } else {
            message.part().writeTo(out);
        }
        out.flush();
    }

    /**
     * Decodes a message.
     *
     * @param content owned by the message afterward
     */
    static Message decode(Message.Envelope envelope, byte[] content) throws BadFrameException {
        ByteString bytes = UnsafeByteOperations.unsafeWrap(content);
        CodedInputStream in = bytes.newCodedInput();
        in.enableAliasing(true);
        ExtensionRegistryLite none = ExtensionRegistryLite.getEmptyRegistry();
        MessageType messageType = envelope.kind();
        try {
            if (!messageType.isMultiGroup()) {
                MessageLite part = messageType.parser().parseFrom(in, none);
                in.checkLastTagWas(0);
                return new Message(envelope, List.of(part));
            }
            List<MessageLite> parts = new ArrayList<>();
            while (!in.isAtEnd()) {
                if (parts.size() == MessageType.PARTS_MAX) {
                    throw new BadFrameException(
                            RejectionCounter.Reason.MALFORMED,
                            messageType + " of more than " + MessageType.PARTS_MAX + " parts");
                }
                parts.add(in.readMessage(messageType.parser(), none));
            }
            return new Message(envelope, parts);
        } catch (IOException damaged) {
            throw new BadFrameException(
                    RejectionCounter.Reason.MALFORMED,
                    "the content of " + messageType + ": " + damaged.getMessage(),
                    damaged);
        }
    }
}
