package io.flotilla.raftlog.raft.ratis.net;

import io.flotilla.protocol.address.HostPort;
import io.flotilla.protocol.dial.HostLookup;
import io.flotilla.raftlog.background.DaemonThreads;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens outbound connections by host name. If a name has several addresses, they are tried in order until one accepts.
 *
 * <p>Threading: thread-safe; no method blocks its caller.
 */
final class Dialer {
    private static final Logger LOG = LoggerFactory.getLogger(Dialer.class);

    private static final int CONNECT_MILLIS_MAX = 3000;

    /** These threads resolve names, which can take seconds. Connecting does not block. */
    private static final int THREADS = 2;

    private static final int QUEUED_MAX = 1024;
    private static final long IDLE_SECONDS = 10;

    private final EventLoopGroup loops;
    private final HostLookup lookup;
    private final ThreadPoolExecutor threads;

    Dialer(EventLoopGroup loops, HostLookup lookup, ThreadFactory threadFactory) {
        this.loops = loops;
        this.lookup = lookup;
        this.threads = new ThreadPoolExecutor(
                THREADS, THREADS, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(QUEUED_MAX), threadFactory);
        threads.allowCoreThreadTimeOut(true);
    }

    /**
     * Starts to connect.
     *
     * @param address {@code host:port}; an IPv6 address may omit its brackets
     * @param handler creates the channel initializer, once for each address of the host
     * @param notConnected runs if no address accepts the connection
     */
    void dial(String address, Supplier<ChannelHandler> handler, Runnable notConnected) {
        try {
            threads.execute(() -> lookUp(address, handler, notConnected));
        } catch (RejectedExecutionException | Error full) { // or no thread could start; the caller would wait forever
            notConnected.run();
        }
    }

    private void lookUp(String address, Supplier<ChannelHandler> handler, Runnable notConnected) {
        try {
            int colon = address.lastIndexOf(':');
            HostPort server = new HostPort(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
            new Attempt(server, lookup.all(server.host()), handler, notConnected).next(0);
        } catch (UnknownHostException unknown) {
            LOG.debug("cannot connect to {}, whose name has no address", address, unknown);
            notConnected.run();
        } catch (RuntimeException | Error failure) {
            LOG.error("cannot begin to connect to {}", address, failure);
            notConnected.run();
        }
    }

    /** One connection attempt, which tries the addresses one after another. */
    private final class Attempt {
        private final HostPort server;
        private final InetAddress[] addresses;
        private final Supplier<ChannelHandler> handler;
        private final Runnable notConnected;

        Attempt(HostPort server, InetAddress[] addresses, Supplier<ChannelHandler> handler, Runnable notConnected) {
            this.server = server;
            this.addresses = addresses;
            this.handler = handler;
            this.notConnected = notConnected;
        }

        void next(int tried) {
            if (tried == addresses.length) {
                notConnected.run();
                return;
            }
            new Bootstrap()
                    .group(loops)
                    .channel(NioSocketChannel.class)
                    .option(ChannelOption.TCP_NODELAY, true)
                    .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS_MAX)
                    .option(ChannelOption.RECVBUF_ALLOCATOR, NettyWire.receiveBufferAllocator())
                    .handler(handler.get())
                    .connect(new InetSocketAddress(addresses[tried], server.port()))
                    .addListener(connected -> {
                        if (!connected.isSuccess()) {
                            LOG.debug("cannot connect to {} at {}", server, addresses[tried], connected.cause());
                            next(tried + 1);
                        }
                    });
        }
    }

    void close(long timeoutSeconds) {
        DaemonThreads.stop(threads, timeoutSeconds);
    }
}
