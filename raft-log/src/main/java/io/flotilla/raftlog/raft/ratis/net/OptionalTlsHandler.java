package io.flotilla.raftlog.raft.ratis.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Accepts both TLS and plaintext on an inbound channel, and distinguishes them by the first byte. The
 * {@link Connection} later in the pipeline becomes active once that byte has arrived.
 *
 * <p>Threading: confined to the channel's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a close that fails ends with the channel
final class OptionalTlsHandler extends ChannelInboundHandlerAdapter {
    /** The content type of a TLS handshake record (RFC 8446, section 5.1). No frame starts with this byte. */
    private static final byte TLS_HANDSHAKE = 0x16;

    private final Supplier<List<ChannelHandler>> tls;
    private final long silenceMillisMax;

    OptionalTlsHandler(Supplier<List<ChannelHandler>> tls, long silenceMillisMax) {
        this.tls = tls;
        this.silenceMillisMax = silenceMillisMax;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        ctx.executor().schedule(() -> closeIfSilent(ctx), silenceMillisMax, TimeUnit.MILLISECONDS);
    }

    private static void closeIfSilent(ChannelHandlerContext ctx) {
        if (!ctx.isRemoved()) {
            ctx.close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object read) {
        ByteBuf bytes = (ByteBuf) read;
        if (bytes.getByte(bytes.readerIndex()) == TLS_HANDSHAKE) {
            String before = ctx.name();
            for (ChannelHandler handler : tls.get()) {
                ctx.pipeline().addAfter(before, null, handler);
                before = ctx.pipeline().context(handler).name();
            }
        } else {
            ctx.fireChannelActive();
        }
        ctx.fireChannelRead(bytes);
        if (!ctx.isRemoved()) {
            ctx.pipeline().remove(this);
        }
    }
}
