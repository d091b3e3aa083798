package io.flotilla.raftlog.raft.ratis.transport;

import io.flotilla.raftlog.link.LinkObserver;
import io.flotilla.raftlog.raft.ratis.follower.AppendEntriesFilter;
import io.flotilla.raftlog.raft.ratis.follower.MemberStartedCheck;
import io.flotilla.raftlog.raft.ratis.read.ReadIndexTracker;
import io.flotilla.raftlog.raft.ratis.replication.RemovedFollowerCheck;
import io.flotilla.raftlog.raft.ratis.storage.HardStateCheck;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Ratis's gRPC transport with the safety checks of Flotilla's own: {@link AppendEntriesFilter} for AppendEntries,
 * {@link HardStateCheck} before a RequestVote response, {@link MemberStartedCheck} for InstallSnapshot, and
 * {@link RemovedFollowerCheck} for new appenders. Ratis instantiates this class by reflection.
 */
public final class CheckedGrpc implements RpcType {
    /** The parameter that holds the host's {@link LinkObserver}. The leaders of an isolated host send no AppendEntries. */
    static final String LINKS = "flotilla.links";

    private static final long ISOLATED_WAIT_MILLIS = 100;
    private static final String APPEND_ENTRIES = "appendEntriesAsync";
    private static final String INSTALL_SNAPSHOT = "installSnapshot";
    private static final String REQUEST_VOTE = "requestVote";

    @Override
    public String name() {
        return CheckedGrpc.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new Factory(parameters);
    }

    private static final class Factory extends GrpcFactory {
        private final ReadIndexTracker tracker;
        private final LinkObserver links;

        Factory(Parameters parameters) {
            super(parameters);
            this.tracker = ReadIndexTracker.in(parameters);
            this.links = parameters.getNonNull(LINKS, LinkObserver.class);
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            return tracker.watch(state, watching -> new GrpcLogAppender(server, watching, follower) {
                @Override
                public void start() {
                    if (!RemovedFollowerCheck.dropIfRemoved(this)) {
                        super.start();
                    }
                }

                @Override
                public long getWaitTimeMs() {
                    return links.isIsolated() ? ISOLATED_WAIT_MILLIS : super.getWaitTimeMs();
                }

                @Override
                public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
                        throws RaftLogIOException {
                    return links.isIsolated() ? null : super.newAppendEntriesRequest(callId, heartbeat);
                }
            });
        }

        @Override
        public GrpcServices newRaftServerRpc(RaftServer server) {
            return super.newRaftServerRpc(checked(server));
        }
    }

    /** Returns a proxy of the server that applies the checks to AppendEntries, RequestVote and InstallSnapshot. */
    static RaftServer checked(RaftServer server) {
        AppendEntriesFilter appendEntriesFilter = new AppendEntriesFilter();
        return (RaftServer) Proxy.newProxyInstance(
                CheckedGrpc.class.getClassLoader(), new Class<?>[] {RaftServer.class}, (proxy, method, arguments) -> {
                    Object request = arguments == null || arguments.length == 0 ? proxy : arguments[0];
                    String name = method.getName();
                    if (name.equals(INSTALL_SNAPSHOT)
                            && request instanceof InstallSnapshotRequestProto installSnapshot) {
                        MemberStartedCheck.require(memberOf(server, installSnapshot.getServerRequest()));
                    }
                    if (name.equals(APPEND_ENTRIES) && request instanceof AppendEntriesRequestProto append) {
                        return appendEntriesFilter.append(
                                memberOf(server, append.getServerRequest()), append, server::appendEntriesAsync);
                    }
                    Object result = call(server, method, arguments);
                    if (name.equals(REQUEST_VOTE) && request instanceof RequestVoteRequestProto vote) {
                        HardStateCheck.requireDurable(memberOf(server, vote.getServerRequest()));
                    }
                    return result;
                });
    }

    private static Object call(RaftServer server, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(server, arguments);
        } catch (InvocationTargetException failure) {
            throw failure.getCause();
        }
    }

    private static RaftServer.Division memberOf(RaftServer server, RaftRpcRequestProto request) throws IOException {
        return server.getDivision(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
    }
}
