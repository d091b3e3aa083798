package io.flotilla.cli;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;

/** This class sends the first words of TLS and looks at the first byte of the answer. Certificates are the client's to judge. */
final class TlsGreeting {
    /** Types of records (RFC 8446, section 5.1). */
    private static final int ALERT = 21;

    private static final int HANDSHAKE = 22;

    /** A server that takes longer may be a broker under load or one that is paused: the client knows how to wait. */
    private static final int ANSWER_MILLIS_MAX = 1000;

    private TlsGreeting() {}

    /** Whether the server at the other end speaks TLS, or may yet turn out to. Only an answer in something else says no. */
    static boolean mayBeAnsweredBy(Socket connected) throws IOException {
        connected.setSoTimeout(ANSWER_MILLIS_MAX);
        ByteBuffer hello = hello();
        try {
            connected.getOutputStream().write(hello.array(), 0, hello.position());
            int first = connected.getInputStream().read();
            return first < 0 || first == HANDSHAKE || first == ALERT;
        } catch (SocketTimeoutException | SocketException silent) {
            return true;
        }
    }

    private static ByteBuffer hello() throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[0], null);
            SSLEngine engine = context.createSSLEngine();
            engine.setUseClientMode(true);
            ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
            engine.wrap(ByteBuffer.allocate(0), hello);
            return hello;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JVM has TLS", impossible);
        }
    }
}
