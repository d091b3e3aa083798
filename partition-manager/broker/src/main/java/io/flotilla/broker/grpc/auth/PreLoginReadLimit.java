package io.flotilla.broker.grpc.auth;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many bytes are read from a connection before a login. Calls buffer their input while they wait for the login, and
 * health checks need none, so an anonymous client could otherwise exhaust the broker's memory.
 *
 * <p>Threading: confined to the channel's event loop, except for {@link #lift}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a close that fails ends with the channel
final class PreLoginReadLimit extends ChannelDuplexHandler {
    static final int BYTES_MAX = 64 << 10;

    /** A connection that has reached the limit is closed unless a login succeeds within this time. */
    private static final Duration LOGIN_MAX = Duration.ofSeconds(10);

    private volatile @Nullable ChannelHandlerContext own;
    private long bytes;

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        own = context;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object read) {
        boolean wasWithinLimit = bytes <= BYTES_MAX;
        bytes += ((ByteBuf) read).readableBytes();
        if (wasWithinLimit && bytes > BYTES_MAX) {
            context.channel().config().setAutoRead(false);
            context.executor().schedule(() -> closeUnlessLifted(context), LOGIN_MAX.toMillis(), TimeUnit.MILLISECONDS);
        }
        context.fireChannelRead(read);
    }

    private static void closeUnlessLifted(ChannelHandlerContext context) {
        if (!context.isRemoved()) {
            context.close();
        }
    }

    /** Blocks the reads that TLS and HTTP/2 request on their own while auto-read is off. */
    @Override
    public void read(ChannelHandlerContext context) {
        if (bytes <= BYTES_MAX) {
            context.read();
        }
    }

    /** Removes the limit. May be called twice, and on a handler that is not in a pipeline. */
    void lift() {
        ChannelHandlerContext context = own;
        if (context == null) {
            return;
        }
        own = null;
        context.executor().execute(() -> {
            if (!context.isRemoved()) {
                context.pipeline().remove(this);
                if (bytes > BYTES_MAX) {
                    context.channel().config().setAutoRead(true);
                }
            }
        });
    }
}
