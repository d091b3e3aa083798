package io.flotilla.broker.network;

import io.flotilla.protocol.address.HostPort;
import io.flotilla.protocol.dial.BrokerTarget;
import io.flotilla.raftlog.link.LinkObserver;
import io.grpc.ServerCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelOption;
import java.net.SocketAddress;

/** How a broker listens and connects. */
public interface BrokerNetwork {
    /** Allows for a lost packet, which the kernel retransmits after a second. */
    int CONNECT_MILLIS_MAX = 3000;

    /** Plain sockets, without fault injection. */
    BrokerNetwork PLAIN = new BrokerNetwork() {
        @Override
        public NettyServerBuilder serving(NettyServerBuilder builder) {
            return builder;
        }

        @Override
        public NettyChannelBuilder calling(NettyChannelBuilder builder) {
            return builder;
        }

        @Override
        public LinkObserver raft() {
            return LinkObserver.NONE;
        }
    };

    /** Prepares the gRPC port. */
    NettyServerBuilder serving(NettyServerBuilder builder);

    /** Prepares a channel to another broker. */
    NettyChannelBuilder calling(NettyChannelBuilder builder);

    /** Creates the builder of the gRPC port. */
    default NettyServerBuilder serverAt(SocketAddress address, ServerCredentials credentials) {
        // gRPC's own allocator returns its memory to the system after each large message.
        return serving(NettyServerBuilder.forAddress(address, credentials))
                .withChildOption(ChannelOption.ALLOCATOR, ByteBufAllocator.DEFAULT);
    }

    /**
     * Creates a channel builder for another broker. If its name has several addresses, the next one is tried after
     * {@link #CONNECT_MILLIS_MAX}.
     */
    default NettyChannelBuilder channelTo(HostPort broker) {
        return calling(NettyChannelBuilder.forTarget(BrokerTarget.of(broker)))
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS_MAX);
    }

    /** Returns the observer of the connections between Raft members. */
    LinkObserver raft();
}
