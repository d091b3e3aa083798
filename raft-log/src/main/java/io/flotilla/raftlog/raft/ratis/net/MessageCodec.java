package io.flotilla.raftlog.raft.ratis.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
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

    /** Writes the whole frame. The caller owns the buffer. */
    static ByteBuf encode(Message message, ByteBufAllocator allocator) {
        int length = contentBytes(message);
        ByteBuf frame = allocator.directBuffer(FrameHeader.BYTES + length, FrameHeader.BYTES + length);
        try {
            ByteBuffer content = frame.nioBuffer(FrameHeader.BYTES, length);
            CodedOutputStream out = CodedOutputStream.newInstance(content.duplicate());
            if (message.kind().isMultiGroup()) {
                for (MessageLite part : message.parts()) {
                    out.writeMessageNoTag(part);
                }
            } else {
                message.part().writeTo(out);
            }
            out.flush();
            out.checkNoSpaceLeft();
            FrameHeader.of(message.envelope(), content).write(frame);
            frame.writerIndex(FrameHeader.BYTES + length);
            return frame;
        } catch (IOException | RuntimeException failure) {
            frame.release();
            throw new IllegalStateException("cannot encode " + message.envelope(), failure);
        }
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
