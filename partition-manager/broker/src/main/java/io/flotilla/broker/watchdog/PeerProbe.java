package io.flotilla.broker.watchdog;

import io.flotilla.metadata.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Finds the running brokers with plain sockets, because this broker's event loops and its view of who is fenced may have failed. */
final class PeerProbe {
    private static final int CONNECT_MILLIS_MAX = 1_000;

    private PeerProbe() {}

    /**
     * Returns the brokers that accept a connection and keep it open. One with a stalled disk, or a proxy for a dead one, closes it.
     * All connections share one wait, so that a broker that exits while the others are probed does not count.
     *
     * @param raftPorts by broker id
     */
    static Set<Integer> running(Map<Integer, Endpoint> raftPorts, Duration closeTimeout) {
        Map<Integer, Socket> sockets = new HashMap<>();
        raftPorts.forEach((id, port) -> sockets.put(id, connect(port)));
        long deadlineNanos = System.nanoTime() + closeTimeout.toNanos();
        Set<Integer> running = new TreeSet<>();
        sockets.forEach((id, socket) -> {
            if (staysOpen(socket, deadlineNanos)) {
                running.add(id);
            }
        });
        return running;
    }

    /** The caller closes the socket, even if it is not connected. */
    private static Socket connect(Endpoint port) {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(port.host(), port.port()), CONNECT_MILLIS_MAX);
        } catch (IOException down) {
            // Reading from the socket fails too.
        }
        return socket;
    }

    /** Closes the socket. */
    private static boolean staysOpen(Socket socket, long deadlineNanos) {
        try (socket) {
            long leftMillis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
            socket.setSoTimeout(Math.toIntExact(Math.max(1, leftMillis)));
            return socket.getInputStream().read() >= 0;
        } catch (SocketTimeoutException open) {
            return true;
        } catch (IOException down) {
            return false;
        }
    }
}
