package io.flotilla.suite.security;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.chaos.port.ClientKind;
import io.flotilla.client.ClientSecurity;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * A client that only completes the TLS handshake, logs in and lists topics. A thousand full clients would use more of
 * the machine than the broker being measured.
 *
 * @param topic a topic that the list must contain; it is listed only for a user whom an ACL allows to see it
 */
record MinimalClient(ClientKind kind, ClientSecurity.Login login, String topic) {
    private static final int SASL_HANDSHAKE = 17;
    private static final int SASL_AUTHENTICATE = 36;
    private static final int METADATA = 3;

    /** HTTP/2 frame types and flags (RFC 9113, section 6). */
    private static final int DATA = 0;

    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final int BYTES_MAX = 512;

    /** @throws IOException if the broker does not serve the client */
    void listTopics(SSLSocket socket) throws IOException {
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(kind == ClientKind.KAFKA ? new String[0] : new String[] {"h2"});
        socket.setSSLParameters(parameters);
        String response = kind == ClientKind.KAFKA ? listOverKafka(socket) : listOverGrpc(socket);
        if (!response.contains(topic)) {
            throw new IOException("the list of topics lacks " + topic + ": " + response);
        }
    }

    private String listOverKafka(SSLSocket socket) throws IOException {
        byte[] plain = ("\0" + login.user() + "\0" + login.password()).getBytes(UTF_8);
        call(socket, SASL_HANDSHAKE, buffer().put("\0\5PLAIN".getBytes(UTF_8)));
        call(socket, SASL_AUTHENTICATE, buffer().putInt(plain.length).put(plain));
        return call(socket, METADATA, buffer().putInt(-1)); // all topics
    }

    /** Sends version 1 of a request, with correlation id 0 and an empty client id. */
    private static String call(SSLSocket socket, int api, ByteBuffer body) throws IOException {
        ByteBuffer request = buffer().putInt(0).putShort((short) api).putShort((short) 1);
        request.putInt(0).putShort((short) 0).put(body.flip()).putInt(0, request.position() - Integer.BYTES);
        socket.getOutputStream().write(request.array(), request.arrayOffset(), request.position());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return new String(in.readNBytes(in.readInt()), ISO_8859_1);
    }

    private String listOverGrpc(SSLSocket socket) throws IOException {
        String basic = Base64.getEncoder().encodeToString((login.user() + ":" + login.password()).getBytes(UTF_8));
        StringBuilder headers = new StringBuilder();
        for (String header : List.of(
                ":method POST",
                ":scheme https",
                ":authority 127.0.0.1",
                ":path /flotilla.v1.TopicService/ListTopics",
                "content-type application/grpc",
                "te trailers",
                "authorization Basic " + basic)) {
            headers.append('\0'); // a literal name and value, each shorter than 127 (RFC 7541, section 6.2.2)
            Stream.of(header.split(" ", 2))
                    .forEach(text -> headers.append((char) text.length()).append(text));
        }
        ByteBuffer request = buffer().put("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(UTF_8));
        putFrame(request, SETTINGS, 0, 0, "");
        putFrame(request, HEADERS, END_HEADERS, 1, headers.toString());
        putFrame(request, DATA, END_STREAM, 1, "\0\0\0\0\0"); // an empty message
        socket.getOutputStream().write(request.array(), request.arrayOffset(), request.position());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        while (true) { // bounded by the socket's timeout
            int lengthAndType = in.readInt();
            int flags = in.readUnsignedByte();
            int stream = in.readInt();
            String payload = new String(in.readNBytes(lengthAndType >>> Byte.SIZE), ISO_8859_1);
            if (stream == 1 && ((byte) lengthAndType == DATA || (flags & END_STREAM) != 0)) {
                return payload;
            }
        }
    }

    private static void putFrame(ByteBuffer to, int type, int flags, int stream, String payload) {
        to.putInt((payload.length() << Byte.SIZE) | type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload.getBytes(UTF_8));
    }

    private static ByteBuffer buffer() {
        return ByteBuffer.allocate(BYTES_MAX);
    }
}
