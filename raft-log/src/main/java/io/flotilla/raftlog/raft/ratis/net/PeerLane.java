package io.flotilla.raftlog.raft.ratis.net;

import io.flotilla.protocol.time.Backoff;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The connection to one peer in one lane, or the attempt to open it. Either side may open the connection. If both do so
 * at the same time, both connections stay open, and each side sends over the one that it had first.
 *
 * <p>The lane connects on the first send, and queues a bounded number of messages meanwhile. After a failed attempt it
 * rejects messages for an exponentially growing backoff.
 *
 * <p>Threading: thread-safe; no method blocks.
 */
final class PeerLane {
    private static final int WAITING_MAX = 4096;
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(20), Duration.ofSeconds(1));

    private final Runnable dial;
    private final long queuedBytesMax;
    private final List<Connection> live = new ArrayList<>();
    private final Queue<Message> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private boolean dialing;
    private int failures;
    private long pausedUntilNanos;

    /** @param dial starts to connect and returns at once */
    PeerLane(Runnable dial, long queuedBytesMax) {
        this.dial = dial;
        this.queuedBytesMax = queuedBytesMax;
    }

    boolean send(Message message) {
        Connection connection;
        boolean begin;
        synchronized (this) {
            connection = live.isEmpty() ? null : live.get(0);
            begin = connection == null && !dialing && !isPaused();
            if (connection == null) {
                if (!dialing && !begin) {
                    return false;
                }
                dialing = true;
                if (!enqueue(message)) {
                    return false;
                }
            }
        }
        if (connection != null) {
            return offer(connection, message);
        }
        if (begin) {
            dial.run();
        }
        return true;
    }

    private boolean enqueue(Message message) {
        int bytes = MessageCodec.frameBytes(message);
        if (waiting.size() >= WAITING_MAX || (waitingBytes + bytes > queuedBytesMax && !waiting.isEmpty())) {
            return false;
        }
        waiting.add(message);
        waitingBytes += bytes;
        return true;
    }

    private boolean isPaused() {
        return failures > 0 && System.nanoTime() - pausedUntilNanos < 0;
    }

    private boolean offer(Connection connection, Message message) {
        return connection.supports(message.kind()) && connection.offer(message, queuedBytesMax);
    }

    /** @return the connection that this one replaces, which the caller closes */
    synchronized @Nullable Connection ready(Connection connection) {
        Connection replaced = null;
        if (connection.isDialed()) {
            dialing = false;
        } else {
            // A peer reconnects after losing its connection, possibly before this side has noticed the loss.
            replaced =
                    live.stream().filter(other -> !other.isDialed()).findFirst().orElse(null);
            live.remove(replaced);
        }
        failures = 0;
        live.add(connection);
        for (Message message = waiting.poll(); message != null; message = waiting.poll()) {
            offer(connection, message);
        }
        waitingBytes = 0;
        return replaced;
    }

    /** Returns the time since anything was received in this lane; empty if it has no connection. */
    synchronized OptionalLong silentMillis() {
        return live.stream().mapToLong(Connection::silentMillis).min();
    }

    /** Removes a closed connection. */
    synchronized void closed(Connection connection) {
        live.remove(connection);
    }

    /**
     * Records a failed connection attempt and starts the backoff.
     *
     * @return false if the peer has connected meanwhile, so no message is lost
     */
    synchronized boolean notConnected() {
        dialing = false;
        failures++;
        long millis = BACKOFF.pauseMillis(failures);
        long jitter = ThreadLocalRandom.current().nextLong(millis / 2 + 1);
        pausedUntilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis - jitter);
        if (!live.isEmpty()) {
            return false;
        }
        waiting.clear();
        waitingBytes = 0;
        return true;
    }
}
