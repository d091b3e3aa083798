package io.flotilla.raftlog.raft.ratis.transport;

import io.flotilla.raftlog.link.LinkObserver;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ratis.mapping.RatisProfile;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.util.SizeInBytes;

/** Configures Ratis's own transport, which uses its shaded gRPC. */
public final class GrpcTransport {
    /** The most requests in flight to one follower, which bounds the memory held for a slow one. */
    private static final int OUTSTANDING_APPENDS_MAX = 4;

    /** All groups of two peers share one connection, so the default of 1 MB would make them wait for each other. */
    private static final SizeInBytes FLOW_CONTROL_WINDOW = SizeInBytes.valueOf("8MB");

    private static final int MESSAGE_BYTES_MIN = 8 * 1024 * 1024;

    /** Ratis requires the largest message to exceed the largest batch by at least 1 MiB. */
    private static final int MESSAGE_EXTRA_BYTES = 1024 * 1024;

    private GrpcTransport() {}

    /** Returns the parameters that Ratis passes to its transport in addition to the properties. */
    public static Parameters parameters(RaftSettings settings) {
        Parameters parameters = new Parameters();
        parameters.put(CheckedGrpc.LINKS, settings.transport().links(), LinkObserver.class);
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters, (server, services) -> server.intercept(new PeersOnlyInterceptor()));
        return parameters;
    }

    public static void configure(RaftProperties properties, RaftSettings settings) {
        RaftConfigKeys.Rpc.setType(properties, new CheckedGrpc());
        GrpcConfigKeys.Server.setHost(properties, settings.address().bindHost());
        GrpcConfigKeys.Server.setPort(properties, settings.address().port());
        GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, OUTSTANDING_APPENDS_MAX);
        GrpcConfigKeys.setFlowControlWindow(properties, FLOW_CONTROL_WINDOW);
        int messageBytes = Math.max(MESSAGE_BYTES_MIN, RatisProfile.appendBytesMax(settings) + MESSAGE_EXTRA_BYTES);
        GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf(messageBytes));
    }
}
