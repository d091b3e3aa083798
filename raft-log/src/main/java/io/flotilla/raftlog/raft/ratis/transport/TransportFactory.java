package io.flotilla.raftlog.raft.ratis.transport;

import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ratis.net.RejectionCounter;
import io.flotilla.raftlog.raft.ratis.net.Wire;
import io.flotilla.raftlog.raft.ratis.read.ReadIndexTracker;
import io.flotilla.raftlog.raft.ratis.replication.AppenderContext;
import io.flotilla.raftlog.raft.ratis.replication.PipelinedAppender;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** Creates the RPC endpoint and the appenders that Ratis requests from Flotilla's transport. */
final class TransportFactory implements ServerFactory {
    /**
     * The arguments that the host passes through Ratis to the transport.
     *
     * @param refusals shared with the wire
     */
    record Options(RaftPeerId self, RaftSettings.Transport settings, Wire.Factory wires, RejectionCounter refusals) {}

    private final Options options;
    private final ReadIndexTracker readIndexTracker;

    TransportFactory(Options options, ReadIndexTracker tracker) {
        this.options = options;
        this.readIndexTracker = tracker;
    }

    @Override
    public RpcType getRpcType() {
        return new TransportType();
    }

    @Override
    public RaftServerRpc newRaftServerRpc(RaftServer server) {
        return new TransportRpc(server, options);
    }

    @Override
    public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        AppenderContext context = (TransportRpc) server.getRaftServer().getServerRpc();
        return readIndexTracker.watch(state, watching -> new PipelinedAppender(server, watching, follower, context));
    }
}
