package io.flotilla.broker.kafka;

import io.flotilla.protocol.address.HostPort;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.RequestHeaderData;
import io.flotilla.thirdparty.kafka.common.message.ResponseHeaderData;
import io.flotilla.thirdparty.kafka.common.protocol.ApiMessage;
import io.flotilla.thirdparty.kafka.common.protocol.ByteBufferAccessor;
import io.flotilla.thirdparty.kafka.common.protocol.MessageUtil;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;

/** A connection that speaks any version of a request, old ones too that no present client sends. */
final class WireKafka implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Socket socket;
    private int sent;

    WireKafka(HostPort address) throws IOException {
        this(new Socket(address.host(), address.port()));
    }

    /** @param socket is closed with this */
    WireKafka(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(Math.toIntExact(PATIENCE.toMillis()));
    }

    /**
     * Waits for the answer.
     *
     * @param flexible since which version the request's header has tags
     * @param answer   is filled
     */
    <A extends ApiMessage> A ask(ApiMessage request, int version, int flexible, A answer) throws IOException {
        RequestHeaderData header = new RequestHeaderData()
                .setRequestApiKey(request.apiKey())
                .setRequestApiVersion((short) version)
                .setCorrelationId(++sent)
                .setClientId("wire");
        ByteBuffer head = MessageUtil.toByteBufferAccessor(header, (short) (version >= flexible ? 2 : 1))
                .buffer();
        ByteBuffer body =
                MessageUtil.toByteBufferAccessor(request, (short) version).buffer();
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + head.remaining() + body.remaining());
        frame.putInt(head.remaining() + body.remaining()).put(head).put(body);
        socket.getOutputStream().write(frame.array());

        DataInputStream in = new DataInputStream(socket.getInputStream());
        ByteBufferAccessor bytes = new ByteBufferAccessor(ByteBuffer.wrap(in.readNBytes(in.readInt())));
        ResponseHeaderData told = new ResponseHeaderData(bytes, (short) (version >= flexible ? 1 : 0));
        if (told.correlationId() != sent) {
            throw new IOException("the answer " + told.correlationId() + " is not to request " + sent);
        }
        answer.read(bytes, (short) version);
        return answer;
    }

    /** Waits for the answer to any request but ApiVersions from version 3 on, whose header is another. */
    ApiMessage ask(ApiMessage request, int version) throws IOException {
        ApiMessageType type = ApiMessageType.fromApiKey(request.apiKey());
        boolean flexible = type.requestHeaderVersion((short) version) > 1;
        return ask(request, version, flexible ? version : version + 1, type.newResponse());
    }

    /** Sends a frame without a header, and returns the one that comes back. */
    byte[] askBare(byte[] token) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + token.length)
                        .putInt(token.length)
                        .put(token)
                        .array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return in.readNBytes(in.readInt());
    }

    /** Waits until the broker closes the connection or sends something. */
    boolean isClosedByTheBroker() throws IOException {
        return socket.getInputStream().read() < 0;
    }

    @Override
    public void close() throws IOException {
        if (!socket.isClosed()) {
            socket.setSoTimeout(1); // TLS would wait for the last word of a broker that pauses
            socket.close();
        }
    }
}
