package io.flotilla.raftlog.raft.ratis.net;

import static java.util.Objects.requireNonNull;

import io.flotilla.raftlog.background.DeferredTask;
import io.flotilla.raftlog.raft.ratis.net.FrameHeader.Control;
import io.flotilla.raftlog.raft.ratis.net.RejectionCounter.Reason;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One TCP connection to a peer. It becomes active after the TLS handshake, if the wire uses TLS. Both sides first
 * exchange a {@link Hello}. Frames then flow in both directions until one side closes the connection, sends an invalid
 * frame, or stays idle for too long.
 *
 * <p>Threading: confined to the channel's event loop, except for {@link #offer}, {@link #silentMillis} and
 * {@link #close}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write or a close that fails ends with the channel
final class Connection extends ChannelInboundHandlerAdapter implements FrameReader.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** An idle peer is pinged after a third of the idle timeout. */
    private static final int SILENCE_PARTS = 3;

    private final WireContext context;
    private final boolean dialed;
    private final FrameReader reader = new FrameReader(this);
    private final Queue<Message> queue = new ConcurrentLinkedQueue<>();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicBoolean flushing = new AtomicBoolean();
    private final DeferredTask flushAfterBatch = new DeferredTask(() -> flushSoon(requireNonNull(this.channel)));
    private volatile @Nullable Channel channel;
    private @Nullable Hello hello;
    private boolean ready;
    private volatile long peerCodeMax;
    private volatile long lastReadNanos = System.nanoTime();

    private Connection(WireContext context, @Nullable Hello hello) {
        this.context = context;
        this.dialed = hello != null;
        this.hello = hello;
    }

    /** Creates the local end of an outbound connection. */
    static Connection dialed(WireContext context, Hello hello) {
        return new Connection(context, hello);
    }

    /** Creates the local end of an inbound connection. */
    static Connection accepted(WireContext context) {
        return new Connection(context, null);
    }

    boolean isDialed() {
        return dialed;
    }

    /** Returns whether the peer knows a type of message. It would close the connection for one that it does not know. */
    boolean supports(MessageType type) {
        return type.code() <= peerCodeMax;
    }

    /** Returns the time since the last bytes were received. */
    long silentMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastReadNanos);
    }

    /**
     * Sends a message. The event loop encodes it.
     *
     * @return false if the queue is full or the connection closed
     */
    boolean offer(Message message, long queuedBytesMax) {
        Channel open = channel;
        if (open == null || !open.isActive() || !reserveQueueSpace(MessageCodec.frameBytes(message), queuedBytesMax)) {
            return false;
        }
        queue.add(message);
        if (requireHello().lane() == Lane.BULK) {
            flushAfterBatch.request();
        } else {
            flushSoon(open);
        }
        return true;
    }

    /** A single frame may exceed the bound. */
    private boolean reserveQueueSpace(int bytes, long queuedBytesMax) {
        long queued = queuedBytes.addAndGet(bytes);
        if (queued > queuedBytesMax && queued > bytes) {
            queuedBytes.addAndGet(-bytes);
            return false;
        }
        return true;
    }

    private void flushSoon(Channel open) {
        if (flushing.compareAndSet(false, true)) {
            try {
                open.eventLoop().execute(() -> flush(open));
            } catch (RejectedExecutionException closed) {
                queue.clear();
            } catch (Error noMemory) { // the next frame's flush sends these too
                flushing.set(false);
            }
        }
    }

    private void flush(Channel open) {
        flushing.set(false);
        try (FrameWriter frames =
                new FrameWriter(PooledByteBufAllocator.DEFAULT, queuedBytes.get(), bytes -> send(open, bytes))) {
            for (int left = queue.size(); left > 0; left--) { // later ones get a flush of their own
                Message message = queue.poll();
                if (message != null) {
                    frames.write(message);
                }
            }
            frames.flush();
        } catch (IOException | RuntimeException | Error failure) { // such as no direct memory
            LOG.warn("closing a connection, because a frame could not be encoded peer={}", peer(), failure);
            open.close();
        }
    }

    private void send(Channel open, ByteBuf frames) {
        int bytes = frames.readableBytes();
        open.writeAndFlush(frames).addListener(written -> queuedBytes.addAndGet(-bytes));
    }

    void close() {
        Channel open = channel;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        channel = ctx.channel();
        lastReadNanos = System.nanoTime(); // connecting and the handshake do not count as idle time
        context.opened(this);
        Hello mine = hello;
        if (mine != null) {
            write(ctx, Control.HELLO, mine.encoded());
        }
        scheduleIdleCheck(ctx);
    }

    private void scheduleIdleCheck(ChannelHandlerContext ctx) {
        long partMillis = Math.max(1, context.silenceMillisMax() / SILENCE_PARTS);
        ctx.executor().schedule(() -> checkIdle(ctx, partMillis), partMillis, TimeUnit.MILLISECONDS);
    }

    private void checkIdle(ChannelHandlerContext ctx, long partMillis) {
        if (!ctx.channel().isActive()) {
            return;
        }
        long silentMillis = silentMillis();
        if (silentMillis
                >= context.silenceMillisMax() + (ready ? context.inbox().graceMillis(peer()) : 0)) {
            LOG.info("closing a silent connection peer={} silentMillis={}", name(ctx), silentMillis);
            ctx.close();
            return;
        }
        if (ready && silentMillis >= partMillis) {
            write(ctx, Control.PING, new byte[0]);
        }
        scheduleIdleCheck(ctx);
    }

    private static void write(ChannelHandlerContext ctx, int code, byte[] content) {
        ByteBuf frame = ctx.alloc().directBuffer(FrameHeader.BYTES + content.length);
        FrameHeader.control(code, content).write(frame);
        frame.writeBytes(content);
        ctx.writeAndFlush(frame, ctx.voidPromise());
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object read) {
        DeferredTask.batch(() -> read(ctx, (ByteBuf) read));
    }

    private void read(ChannelHandlerContext ctx, ByteBuf bytes) {
        try {
            lastReadNanos = System.nanoTime();
            if (ctx.channel().isActive()) {
                reader.read(bytes);
            }
        } catch (BadFrameException bad) {
            context.refusals().record(bad.reason(), name(ctx), String.valueOf(bad.getMessage()));
            ctx.close();
        } finally {
            bytes.release();
        }
    }

    @Override
    public boolean header(FrameHeader header) throws BadFrameException {
        if (!ready) {
            int expected = dialed ? Control.WELCOME : Control.HELLO;
            if (header.code() != expected || header.length() > Hello.BYTES_MAX) {
                throw new BadFrameException(Reason.MALFORMED, "code " + header.code() + " before the handshake");
            }
            peerCodeMax = Math.max(header.call(), MessageType.CODE_MAX_UNANNOUNCED);
            return true;
        }
        if (header.code() == Control.PING || header.code() == Control.PONG) {
            if (header.length() != 0) {
                throw new BadFrameException(Reason.MALFORMED, "a keepalive frame of " + header.length() + " bytes");
            }
            return true;
        }
        if (header.length() > context.contentBytesMax()) {
            throw new BadFrameException(
                    Reason.TOO_LONG, header.length() + " bytes, at most " + context.contentBytesMax() + " are allowed");
        }
        MessageType messageType = kindOf(header);
        if (messageType.lane() != requireHello().lane()) {
            throw new BadFrameException(
                    Reason.MALFORMED,
                    messageType + " on the lane " + requireHello().lane());
        }
        if (!context.inbox().admits(peer(), new Message.Envelope(messageType, header.group(), header.call()))) {
            context.refusals().record(Reason.UNKNOWN_PEER, peer(), messageType.toString());
            return false;
        }
        return true;
    }

    @Override
    public void frame(FrameHeader header, byte[] content) throws BadFrameException {
        switch (header.code()) {
            case Control.HELLO -> onHello(Hello.decode(content));
            case Control.WELCOME -> onWelcome(Hello.decode(content));
            case Control.PING -> {
                Channel open = channel;
                if (open != null) {
                    write(open.pipeline().lastContext(), Control.PONG, new byte[0]);
                }
            }
            case Control.PONG -> {}
            default -> {
                Message.Envelope envelope = new Message.Envelope(kindOf(header), header.group(), header.call());
                context.inbox().received(peer(), MessageCodec.decode(envelope, content));
            }
        }
    }

    private static MessageType kindOf(FrameHeader header) throws BadFrameException {
        Optional<MessageType> kind = MessageType.ofCode(header.code());
        if (kind.isEmpty()) {
            throw new BadFrameException(Reason.MALFORMED, "code " + header.code());
        }
        return kind.get();
    }

    private void onHello(Hello theirs) throws BadFrameException {
        verifyPeer(theirs);
        Hello mine = new Hello(context.realm(), context.self(), theirs.from(), theirs.lane());
        hello = mine;
        Channel open = channel;
        if (open != null) {
            write(open.pipeline().lastContext(), Control.WELCOME, mine.encoded());
        }
        ready = true;
        context.ready(this, theirs.from(), theirs.lane());
    }

    private void onWelcome(Hello theirs) throws BadFrameException {
        verifyPeer(theirs);
        if (!theirs.from().equals(peer()) || theirs.lane() != requireHello().lane()) {
            throw new BadFrameException(Reason.OTHER_TARGET, theirs.from() + " responded instead of " + peer());
        }
        ready = true;
        context.ready(this, theirs.from(), theirs.lane());
    }

    private void verifyPeer(Hello theirs) throws BadFrameException {
        if (!theirs.realm().equals(context.realm())) {
            throw new BadFrameException(
                    Reason.OTHER_REALM, "realm '" + theirs.realm() + "', this server is in '" + context.realm() + "'");
        }
        if (!theirs.to().equals(context.self())) {
            throw new BadFrameException(
                    Reason.OTHER_TARGET, "it expects " + theirs.to() + ", but this is " + context.self());
        }
        Channel open = channel;
        if (open == null) {
            throw new IllegalStateException("received a handshake before the connection was active");
        }
        context.authenticate(open, theirs.from());
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        queue.clear();
        Hello known = hello;
        context.closed(this, known == null ? null : known.to(), known == null ? null : known.lane(), ready);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable failure) {
        LOG.debug("connection to {} failed", name(ctx), failure);
        ctx.close();
    }

    private Hello requireHello() {
        Hello known = hello;
        if (known == null) {
            throw new IllegalStateException("the handshake has not completed");
        }
        return known;
    }

    private RaftPeerId peer() {
        return requireHello().to();
    }

    private Object name(ChannelHandlerContext ctx) {
        Hello known = hello;
        return known != null ? known.to() : String.valueOf(ctx.channel().remoteAddress());
    }
}
