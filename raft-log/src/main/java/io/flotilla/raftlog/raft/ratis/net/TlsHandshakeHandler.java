package io.flotilla.raftlog.raft.ratis.net;

import io.flotilla.raftlog.raft.ratis.net.RejectionCounter.Reason;
import io.flotilla.raftlog.tls.HandshakeFailures;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import javax.net.ssl.SSLException;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/**
 * Sits between the TLS handler and the {@link Connection}. It activates the connection when the handshake succeeds, and
 * counts failed handshakes. The TLS handler closes a channel whose handshake times out.
 *
 * <p>Threading: confined to the channel's event loop.
 */
final class TlsHandshakeHandler extends ChannelInboundHandlerAdapter {
    private final RejectionCounter rejectionCounter;
    private final @Nullable RaftPeerId dialed;
    private final Runnable unfinished;
    private boolean connected;
    private boolean failed;

    /**
     * @param dialed the peer of an outbound channel; null for an inbound one
     * @param unfinished runs if the other side closes the channel during the handshake, as a peer without TLS does
     */
    TlsHandshakeHandler(RejectionCounter rejectionCounter, @Nullable RaftPeerId dialed, Runnable unfinished) {
        this.unfinished = unfinished;
        this.rejectionCounter = rejectionCounter;
        this.dialed = dialed;
    }

    /** Holds the event back until the handshake is done, because an active connection sends its hello at once. */
    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        connected = true;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (handshake.isSuccess()) {
                ctx.fireChannelActive();
            } else {
                if (connected && !(handshake.cause() instanceof SSLException)) {
                    unfinished.run();
                }
                failed(ctx, handshake.cause());
            }
        }
        ctx.fireUserEventTriggered(event);
    }

    /** In TLS 1.3, the server rejects a client certificate only after the client has finished the handshake. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable failure) {
        failed(ctx, failure instanceof DecoderException wrapped ? wrapped.getCause() : failure);
        ctx.fireExceptionCaught(failure);
    }

    /**
     * Counts a failure once, although Netty reports it as an event and as an exception. A plain close is not counted.
     */
    private void failed(ChannelHandlerContext ctx, @Nullable Throwable failure) {
        if (failed || !(failure instanceof SSLException)) {
            return;
        }
        failed = true;
        Object from = dialed == null ? String.valueOf(ctx.channel().remoteAddress()) : dialed;
        if (failure instanceof NotSslRecordException) {
            rejectionCounter.record(Reason.OTHER_ENCRYPTION, from, "it does not speak TLS, which this server does");
        } else {
            rejectionCounter.record(Reason.TLS_FAILED, from, HandshakeFailures.reasonOf(failure));
        }
    }
}
