package io.flotilla.broker.kafka;

import io.flotilla.protocol.address.HostPort;
import io.flotilla.thirdparty.kafka.common.Uuid;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * Clients that send invalid requests. The broker must either respond or close the connection.
 *
 * <p>Threading: safe for all threads.
 */
final class RandomTraffic {
    /** Longer than a broker lets a fetch wait, whatever a damaged one says. */
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    private static final int REQUESTS_MAX = 8;

    /** By which the answer to the last request of a connection is known. */
    private static final int LAST = Integer.MAX_VALUE;

    private final HostPort broker;
    private final List<Uuid> topicIds;

    RandomTraffic(HostPort broker, List<Uuid> topicIds) {
        this.broker = broker;
        this.topicIds = topicIds;
    }

    /**
     * One connection, from its beginning to its end.
     *
     * @param seed decides all that is sent
     * @throws IOException if the broker neither answers nor closes it
     */
    void connect(long seed) throws IOException {
        Random random = new Random(seed);
        RandomRequests requests = new RandomRequests(random, topicIds);
        try (Socket socket = new Socket(broker.host(), broker.port())) {
            socket.setSoTimeout(Math.toIntExact(PATIENCE.toMillis()));
            for (int count = 1 + random.nextInt(REQUESTS_MAX); count > 0; count--) {
                send(socket, damageInside(random, requests.next(count)));
            }
            if (random.nextInt(3) == 0) { // what follows cannot be told apart any more
                send(socket, damageLength(random, requests.next(0)));
                socket.shutdownOutput();
            } else {
                send(socket, versions());
            }
            readToTheEnd(socket);
        } catch (SocketTimeoutException hangs) {
            throw new IOException("a connection hangs; its seed is " + seed, hangs);
        } catch (EOFException | SocketException closed) { // as it may be
            return;
        }
    }

    private static void send(Socket socket, ByteBuffer bytes) throws IOException {
        OutputStream out = socket.getOutputStream();
        out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
    }

    /** Some frames stay whole; none gets another length. */
    private static ByteBuffer damageInside(Random random, ByteBuffer frame) {
        for (int flips = Math.max(0, random.nextInt(6) - 2); flips > 0; flips--) {
            frame.put(Integer.BYTES + random.nextInt(frame.remaining() - Integer.BYTES), (byte) random.nextInt());
        }
        return frame;
    }

    private static ByteBuffer damageLength(Random random, ByteBuffer frame) {
        if (random.nextBoolean()) {
            return frame.limit(1 + random.nextInt(frame.remaining()));
        }
        int size = frame.getInt(0);
        return frame.putInt(0, random.nextBoolean() ? random.nextInt() : size + random.nextInt(20) - 10);
    }

    /** Whoever asks for the versions gets an answer, after those to all requests before. */
    private static ByteBuffer versions() {
        return ByteBuffer.allocate(14)
                .putInt(10)
                .putShort((short) 18)
                .putShort((short) 0)
                .putInt(LAST)
                .putShort((short) -1)
                .flip();
    }

    private static void readToTheEnd(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int correlationId;
        do {
            int size = in.readInt();
            correlationId = in.readInt();
            in.skipNBytes(size - Integer.BYTES);
        } while (correlationId != LAST);
    }
}
