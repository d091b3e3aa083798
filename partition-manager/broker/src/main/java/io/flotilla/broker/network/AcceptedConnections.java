package io.flotilla.broker.network;

import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.GlobalEventExecutor;

/**
 * The connections of a gRPC server. grpc-java shows them only to the protocol negotiator, so this wraps one.
 *
 * <p>Threading: thread-safe; no method blocks.
 */
public final class AcceptedConnections implements ProtocolNegotiator, ClientGate.Listener {
    private final ProtocolNegotiator negotiator;
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

    public AcceptedConnections(ProtocolNegotiator negotiator) {
        this.negotiator = negotiator;
    }

    @Override
    public AsciiString scheme() {
        return negotiator.scheme();
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void handlerAdded(ChannelHandlerContext context) {
                channels.add(context.channel());
                context.pipeline().replace(this, null, negotiator.newHandler(grpc));
            }
        };
    }

    /** Closes the sockets directly. Through the pipeline, HTTP/2 would wait for calls that never end. */
    @Override
    public void suspend() {
        for (Channel channel : channels) {
            channel.eventLoop().execute(() -> channel.unsafe().close(channel.voidPromise()));
        }
    }

    @Override
    public void close() {
        negotiator.close();
    }
}
