package io.flotilla.chaos.net;

import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * A proxied connection: two sockets joined by two streams. As on a real network, it is established only when packets
 * pass in both directions, and one end learns that the other has gone only if the link between them works.
 *
 * <p>Threading: confined to the loop of the proxies.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a socket that cannot be registered fails to connect, which is handled
final class ProxyConnection {
    private enum Stage {
        WAITING,
        CONNECTING,
        ESTABLISHED,
        CLOSED
    }

    final Listener listener;
    private final SocketChannel near;
    private final SocketChannel far = new NioSocketChannel();
    private final InetSocketAddress target;
    private final ProxyStream forth;
    private final ProxyStream back;
    private final Set<ProxyConnection> open;
    private final long acceptedNanos = System.nanoTime();
    private Stage stage = Stage.WAITING;

    /**
     * Takes over a socket that was accepted.
     *
     * @param listener that the target is
     * @param forth    link from the one who has opened it to the target
     * @param back     link in the other direction
     * @param open     has this connection from its beginning to its end
     */
    ProxyConnection(
            SocketChannel near,
            InetSocketAddress target,
            Listener listener,
            Link forth,
            Link back,
            Set<ProxyConnection> open) {
        this.near = near;
        this.target = target;
        this.listener = listener;
        this.open = open;
        this.forth = new ProxyStream(this, forth, near, far);
        this.back = new ProxyStream(this, back, far, near);
    }

    void begin(EventLoop loop) {
        open.add(this);
        register(loop, near, forth);
        register(loop, far, back);
        step();
    }

    private static void register(EventLoop loop, SocketChannel socket, ProxyStream reader) {
        // A failed write must not close the socket: what its peer sent before it went is still to be read.
        socket.config().setTcpNoDelay(true).setAllowHalfClosure(true).setAutoClose(false);
        socket.config().setConnectTimeoutMillis(0);
        socket.pipeline().addLast(reader);
        loop.register(socket);
    }

    /** Returns whether one end has opened this connection to the other. */
    boolean isFrom(int from, int to) {
        return forth.link.from == from && forth.link.to == to;
    }

    boolean isEstablished() {
        return stage == Stage.ESTABLISHED;
    }

    ProxyStream opposite(ProxyStream stream) {
        return stream == forth ? back : forth;
    }

    /** Does what the rules of both links allow now. */
    void step() {
        if (stage == Stage.WAITING) {
            connect(forth.link.rule(), back.link.rule());
        }
        forth.step();
        back.step();
    }

    private void connect(LinkRule there, LinkRule andBack) {
        long waitNanos = acceptedNanos + there.delayNanos() + andBack.delayNanos() - System.nanoTime();
        if (there.refuse()) {
            reset();
        } else if (waitNanos > 0) {
            near.eventLoop().schedule(this::step, waitNanos, TimeUnit.NANOSECONDS);
        } else if (!there.cut() && !andBack.cut()) {
            stage = Stage.CONNECTING;
            far.connect(target).addListener(connected -> {
                if (connected.isSuccess() && stage == Stage.CONNECTING) {
                    stage = Stage.ESTABLISHED;
                    step();
                } else {
                    abort();
                }
            });
        }
    }

    /** Both ends are reset, and the link counts that. */
    void reset() {
        forth.link.reset.increment();
        abort();
    }

    /** The target's end is reset, and the other end is not told before its link is healed. */
    void forget() {
        if (isEstablished()) {
            forth.link.reset.increment();
            back.loseSender();
        }
    }

    /** Holds back what the end that opened the connection sends. */
    void stall(Predicate<ByteBuffer> first) {
        forth.stall(first);
    }

    void release() {
        forth.release();
    }

    void abort() {
        stage = Stage.CLOSED;
        closeByReset(near);
        closeByReset(far);
        open.remove(this);
    }

    void close() {
        stage = Stage.CLOSED;
        near.close();
        far.close();
        open.remove(this);
    }

    static void closeByReset(SocketChannel socket) {
        if (socket.isOpen()) {
            socket.config().setSoLinger(0);
            socket.close();
        }
    }
}
