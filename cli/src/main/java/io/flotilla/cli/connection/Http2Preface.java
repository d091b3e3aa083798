package io.flotilla.cli.connection;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * The HTTP/2 connection preface (RFC 9113, section 3.4), used to tell a gRPC server from other servers. A broker's
 * Kafka listener closes the connection on it, and its other listeners respond in HTTP/1.1.
 */
final class Http2Preface {
    /** The client preface, followed by an empty SETTINGS frame. */
    private static final byte[] CLIENT_PREFACE =
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.ISO_8859_1);

    private static final int FRAME_HEADER_BYTES = 9;
    private static final int TYPE_AT = 3;
    private static final int SETTINGS = 4;

    /** A slower server may be an overloaded or paused broker, so it is left to the client's own timeouts. */
    private static final int RESPONSE_MILLIS_MAX = 1000;

    private Http2Preface() {}

    /** Whether the peer is a gRPC server, or is still silent and may be one. */
    static boolean mayBeAcceptedBy(Socket connected) throws IOException {
        connected.setSoTimeout(RESPONSE_MILLIS_MAX);
        connected.getOutputStream().write(CLIENT_PREFACE);
        InputStream response = connected.getInputStream();
        try {
            byte[] first = response.readNBytes(FRAME_HEADER_BYTES);
            return first.length == FRAME_HEADER_BYTES && first[TYPE_AT] == SETTINGS;
        } catch (SocketTimeoutException silent) {
            return true;
        } catch (SocketException ended) { // the server closed the connection before reading the whole preface
            return false;
        }
    }

    /**
     * Whether the server sends data first, which a plaintext gRPC server does and a TLS server never does. Sends
     * nothing, because a broker would write an aborted handshake to its audit log.
     */
    static boolean isSentFirstBy(Socket connected, Duration wait) throws IOException {
        connected.setSoTimeout(Math.toIntExact(wait.toMillis()));
        try {
            return connected.getInputStream().read() >= 0;
        } catch (SocketTimeoutException silent) {
            return false;
        }
    }
}
