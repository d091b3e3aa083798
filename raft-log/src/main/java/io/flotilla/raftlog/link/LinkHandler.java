package io.flotilla.raftlog.link;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import java.net.InetSocketAddress;
import java.net.SocketAddress;

/**
 * Implements {@link Link} for a Netty channel. It must be the first handler, so that it sees outbound data last.
 *
 * <p>A held link neither reads nor flushes. Inbound data stays in the socket's buffer. Outbound data stays in the
 * channel's, which signals backpressure through its writability.
 *
 * <p>Threading: confined to the channel's event loop, except for the methods of {@link Link}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the event loop runs the task unless the channel is closed
public final class LinkHandler extends ChannelDuplexHandler implements Link {
    private final LinkObserver watch;
    private final Channel channel;
    private final boolean dialed;
    private boolean held;
    private boolean flushAsked;

    private LinkHandler(LinkObserver watch, Channel channel, boolean dialed) {
        this.watch = watch;
        this.channel = channel;
        this.dialed = dialed;
    }

    /**
     * Installs a handler that reports the channel to the observer when it becomes active.
     *
     * @param dialed whether this side opens the connection
     */
    public static void watch(Channel channel, LinkObserver watch, boolean dialed) {
        channel.pipeline().addFirst(new LinkHandler(watch, channel, dialed));
    }

    @Override
    public boolean isDialed() {
        return dialed;
    }

    @Override
    public int localPort() {
        return portOf(channel.localAddress());
    }

    @Override
    public int remotePort() {
        return portOf(channel.remoteAddress());
    }

    private static int portOf(SocketAddress address) {
        return ((InetSocketAddress) address).getPort();
    }

    @Override
    public void hold() {
        onLoop(() -> {
            held = true;
            channel.config().setAutoRead(false);
        });
    }

    @Override
    public void release() {
        onLoop(() -> {
            if (held) {
                held = false;
                channel.config().setAutoRead(true);
                if (flushAsked) {
                    flushAsked = false;
                    channel.flush();
                }
            }
        });
    }

    @Override
    public void reset() {
        onLoop(() -> {
            if (channel.isOpen()) {
                channel.config().setOption(ChannelOption.SO_LINGER, 0);
                channel.close();
            }
        });
    }

    /** Runs inline on the event loop, so that a link that is held as it opens lets nothing through. */
    private void onLoop(Runnable change) {
        if (channel.eventLoop().inEventLoop()) {
            change.run();
        } else if (!channel.eventLoop().isShuttingDown()) {
            channel.eventLoop().execute(change);
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        watch.opened(this);
        ctx.fireChannelActive();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        watch.closed(this);
        ctx.fireChannelInactive();
    }

    @Override
    public void flush(ChannelHandlerContext ctx) {
        if (held) {
            flushAsked = true;
        } else {
            ctx.flush();
        }
    }
}
