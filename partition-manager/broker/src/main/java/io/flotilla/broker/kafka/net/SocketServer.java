package io.flotilla.broker.kafka.net;

import io.flotilla.broker.access.Security;
import io.flotilla.broker.access.SecurityMode;
import io.flotilla.broker.kafka.Handlers;
import io.flotilla.broker.produce.ByteBudget;
import io.flotilla.protocol.address.HostPort;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Netty server for Kafka clients. It binds its port at once, and serves connections after {@link #open}.
 *
 * <p>Threading: every method may be called by any thread.
 */
public final class SocketServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SocketServer.class);
    private static final int THREADS = 2;

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final PipelineInitializer pipelineInitializer;
    private final OpenConnections connections;
    private final EventLoopGroup loops;
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private volatile @Nullable Handlers handlers;
    private volatile String closedBecause = "this broker has not found its cluster yet";

    private SocketServer(KafkaLimits limits, PipelineInitializer pipelineInitializer, EventLoopGroup loops) {
        this.pipelineInitializer = pipelineInitializer;
        this.loops = loops;
        this.connections = new OpenConnections(limits.connectionsMax(), limits.connectionsPerIpMax());
    }

    /**
     * Binds the port. The caller owns the server and the executor.
     *
     * @param budget limits the bytes of requests that have no response yet
     * @param fetched limits the bytes of records that clients have not read yet
     * @param requests runs requests
     * @throws IOException naming address, setting and remedy if the port cannot be opened
     */
    public static SocketServer listen(
            HostPort address, KafkaLimits limits, ByteBudget budget, ByteBudget fetched, Executor requests)
            throws IOException {
        return listen(address, limits, new PipelineInitializer(limits, budget, fetched, requests, Optional.empty()));
    }

    /** Binds the port, with TLS and authentication as {@code security} requires. */
    public static SocketServer listen(
            HostPort address,
            KafkaLimits limits,
            ByteBudget budget,
            ByteBudget fetched,
            Executor requests,
            Security security)
            throws IOException {
        return security.mode() == SecurityMode.OFF
                ? listen(address, limits, budget, fetched, requests)
                : listen(
                        address,
                        limits,
                        new PipelineInitializer(limits, budget, fetched, requests, Optional.of(security)));
    }

    private static SocketServer listen(HostPort address, KafkaLimits limits, PipelineInitializer pipelineInitializer)
            throws IOException {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(
                THREADS, new DefaultThreadFactory("kafka-" + address.port(), true), NioIoHandler.newFactory());
        SocketServer port = new SocketServer(limits, pipelineInitializer, loops);
        var bound = new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        port.accept(channel);
                    }
                })
                .bind(socketAddress(address))
                .awaitUninterruptibly();
        Throwable failure = bound.cause();
        if (failure != null) {
            port.close();
            throw new IOException(
                    "cannot listen on " + address + " (setting listeners, KAFKA): " + failure.getMessage()
                            + "; stop the process that uses the port, or choose another one",
                    failure);
        }
        port.channels.add(bound.channel());
        return port;
    }

    private static InetSocketAddress socketAddress(HostPort address) {
        return address.host().equals("*")
                ? new InetSocketAddress(address.port())
                : new InetSocketAddress(address.host(), address.port());
    }

    /** Starts serving clients. May be called again. */
    public void open(Handlers current) {
        handlers = current;
    }

    /** Sets the reason that is logged for clients that connect before {@link #open}. */
    public void stayClosed(String reason) {
        if (!reason.equals(closedBecause)) {
            closedBecause = reason;
            LOG.warn("Kafka's clients are refused: {}", reason);
        }
    }

    private void accept(SocketChannel channel) {
        Handlers current = handlers;
        InetAddress client = channel.remoteAddress().getAddress();
        Optional<String> refusal = current == null ? Optional.of(closedBecause) : connections.open(client);
        if (current == null || refusal.isPresent()) {
            LOG.info("refusing a Kafka connection: {} client={}", refusal.orElse(""), client.getHostAddress());
            var unusedEnd = channel.close();
            return;
        }
        var unused = channel.closeFuture().addListener(closed -> connections.closed(client));
        channels.add(channel);
        pipelineInitializer.serve(channel, current);
    }

    /** Returns the number of open connections. */
    public int connections() {
        return connections.count();
    }

    /** Closes the port and every connection. May be called twice. */
    @Override
    public void close() {
        channels.close().awaitUninterruptibly(CLOSE_TIMEOUT.toMillis());
        loops.shutdownGracefully(0, CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(CLOSE_TIMEOUT.toMillis());
    }
}
