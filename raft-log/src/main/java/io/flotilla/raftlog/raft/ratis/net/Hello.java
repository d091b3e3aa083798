package io.flotilla.raftlog.raft.ratis.net;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * The first frame from each side of a connection, which identifies the sender. Each name is encoded as one length byte
 * and UTF-8; the lane is its one-byte code.
 *
 * @param realm the cluster's id
 * @param from the sender
 * @param to the server that the sender expects to reach
 */
record Hello(String realm, RaftPeerId from, RaftPeerId to, Lane lane) {
    /** Three names and the lane. */
    static final int BYTES_MAX = 3 * 256 + 1;

    private static final int NAME_BYTES_MAX = 255;

    byte[] encoded() {
        ByteBuffer out = ByteBuffer.allocate(BYTES_MAX);
        put(out, realm);
        put(out, from.toString());
        put(out, to.toString());
        out.put((byte) lane.code());
        byte[] encoded = new byte[out.position()];
        out.flip().get(encoded);
        return encoded;
    }

    private static void put(ByteBuffer out, String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > NAME_BYTES_MAX) {
            throw new IllegalArgumentException("name " + name + " is longer than " + NAME_BYTES_MAX + " bytes");
        }
        out.put((byte) bytes.length);
        out.put(bytes);
    }

    static Hello decode(byte[] encoded) throws BadFrameException {
        ByteBuffer in = ByteBuffer.wrap(encoded);
        String realm = name(in);
        String from = name(in);
        String to = name(in);
        if (from.isEmpty() || to.isEmpty() || in.remaining() != 1) {
            throw new BadFrameException(RejectionCounter.Reason.MALFORMED, "a hello of " + encoded.length + " bytes");
        }
        Lane lane = Lane.ofCode(in.get())
                .orElseThrow(() -> new BadFrameException(RejectionCounter.Reason.MALFORMED, "an unknown lane"));
        return new Hello(realm, RaftPeerId.valueOf(from), RaftPeerId.valueOf(to), lane);
    }

    private static String name(ByteBuffer in) throws BadFrameException {
        int length = in.hasRemaining() ? Byte.toUnsignedInt(in.get()) : -1;
        if (length < 0 || length > in.remaining()) {
            throw new BadFrameException(RejectionCounter.Reason.MALFORMED, "a name of " + length + " bytes");
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
