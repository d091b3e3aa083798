package io.flotilla.suite.differential.wire;

import io.flotilla.protocol.address.HostPort;
import io.flotilla.thirdparty.kafka.common.message.RequestHeaderData;
import io.flotilla.thirdparty.kafka.common.message.ResponseHeaderData;
import io.flotilla.thirdparty.kafka.common.protocol.ApiMessage;
import io.flotilla.thirdparty.kafka.common.protocol.ByteBufferAccessor;
import io.flotilla.thirdparty.kafka.common.protocol.MessageUtil;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;

/** A connection to a Kafka listener on which arbitrary bytes can be sent as a request. */
final class RawConnection implements AutoCloseable {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    private final Socket socket;
    private final DataInputStream in;
    private int sent;

    RawConnection(HostPort address) throws IOException {
        socket = new Socket(address.host(), address.port());
        socket.setSoTimeout(Math.toIntExact(READ_TIMEOUT.toMillis()));
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
    }

    static ByteBuffer bytesOf(ApiMessage message, int version) {
        return MessageUtil.toByteBufferAccessor(message, (short) version).buffer();
    }

    /** @param headerVersion 1, or 2 for requests with tagged fields */
    void send(int key, int version, int headerVersion, ByteBuffer body) throws IOException {
        ByteBuffer header = bytesOf(
                new RequestHeaderData()
                        .setRequestApiKey((short) key)
                        .setRequestApiVersion((short) version)
                        .setCorrelationId(++sent)
                        .setClientId("differential"),
                headerVersion);
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + header.remaining() + body.remaining());
        frame.putInt(header.remaining() + body.remaining()).put(header).put(body.duplicate());
        socket.getOutputStream().write(frame.array());
    }

    /**
     * Returns the next response without its header, or empty if the broker closes the connection.
     *
     * @throws SocketTimeoutException if neither happens
     */
    Optional<ByteBuffer> receive(int headerVersion) throws IOException {
        ByteBuffer response;
        try {
            response = ByteBuffer.wrap(in.readNBytes(in.readInt()));
        } catch (EOFException | SocketException closed) {
            return Optional.empty();
        }
        int correlationId =
                new ResponseHeaderData(new ByteBufferAccessor(response), (short) headerVersion).correlationId();
        if (correlationId != sent) {
            throw new IOException("expected the response to request " + sent + ", but got " + correlationId);
        }
        return Optional.of(response.slice());
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
