package io.flotilla.raftlog.raft.ratis.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * Tells clients, browsers and metrics scrapers that they have connected to the wrong port. A connection that starts
 * like HTTP/1 or HTTP/2 gets an HTTP/1.1 error, which all of them can display. For any other connection the handler
 * removes itself.
 *
 * <p>Threading: confined to the channel's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write that fails ends with the channel
final class WrongPortHandler extends ChannelInboundHandlerAdapter {
    /** The first bytes of HTTP requests. HTTP/2, and thus gRPC, starts with PRI. */
    private static final Set<String> HTTP = Set.of("PRI ", "GET ", "POST", "HEAD", "PUT ", "OPTI");

    private static final int BEGINNING_BYTES = 4;

    private static final String TEXT =
            "This is the port at which brokers talk to each other. Clients need the GRPC port of the"
                    + " broker's 'listeners', usually 9094; metrics and health are at its HTTP port, usually 9096.\n";

    private static final String RESPONSE =
            "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain\r\nConnection: close\r\n" + "Content-Length: "
                    + TEXT.length() + "\r\n\r\n" + TEXT;

    private final RejectionCounter rejectionCounter;
    private boolean responded;

    WrongPortHandler(RejectionCounter rejectionCounter) {
        this.rejectionCounter = rejectionCounter;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object read) {
        ByteBuf bytes = (ByteBuf) read;
        if (responded) {
            bytes.release();
        } else if (beginsAsHttp(bytes)) {
            bytes.release();
            respond(ctx);
        } else {
            ctx.pipeline().remove(this);
            ctx.fireChannelRead(bytes);
        }
    }

    private static boolean beginsAsHttp(ByteBuf bytes) {
        return bytes.readableBytes() >= BEGINNING_BYTES
                && HTTP.contains(bytes.toString(bytes.readerIndex(), BEGINNING_BYTES, StandardCharsets.US_ASCII));
    }

    /** Shuts down the output only. A full close while the client is still sending would discard the response. */
    private void respond(ChannelHandlerContext ctx) {
        responded = true;
        rejectionCounter.record(
                RejectionCounter.Reason.MALFORMED,
                ctx.channel().remoteAddress(),
                "it speaks HTTP, so it has the wrong port");
        ctx.writeAndFlush(Unpooled.copiedBuffer(RESPONSE, StandardCharsets.US_ASCII))
                .addListener(written -> ((SocketChannel) ctx.channel()).shutdownOutput());
    }
}
