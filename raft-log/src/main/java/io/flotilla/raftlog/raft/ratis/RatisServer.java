package io.flotilla.raftlog.raft.ratis;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.RaftObserver;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ratis.mapping.RatisPeers;
import io.flotilla.raftlog.raft.ratis.mapping.RatisProfile;
import io.flotilla.raftlog.raft.ratis.net.Wire;
import io.flotilla.raftlog.raft.ratis.read.ReadIndexTracker;
import io.flotilla.raftlog.raft.ratis.transport.GrpcTransport;
import io.flotilla.raftlog.raft.ratis.transport.PerGroupState;
import io.flotilla.raftlog.raft.ratis.transport.TransportType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.impl.HostProperties;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.ExitUtils;

/** Wraps this process's Ratis server, with the workarounds for starting and stopping it and its groups. */
final class RatisServer {
    static {
        // Ratis exits the JVM if its port is in use and, once loaded, on an uncaught exception in any thread.
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        ExitUtils.setTerminateOnUncaughtException(false);
        Thread.setDefaultUncaughtExceptionHandler(before);
    }

    /** A directory that does not exist; see {@link #open}. */
    private static final Path NOWHERE = Path.of("none");

    private final RaftServer server;
    private final ReadIndexTracker readIndexTracker;
    private final HostProperties properties;
    private final Map<RaftGroupId, StateMachine> starting;

    /** The stops that a caller has not yet seen complete. */
    private final Map<GroupId, AsyncStop> stops = new ConcurrentHashMap<>();

    private RatisServer(
            RaftServer server,
            HostProperties properties,
            Map<RaftGroupId, StateMachine> starting,
            ReadIndexTracker tracker) {
        this.server = server;
        this.readIndexTracker = tracker;
        this.properties = properties;
        this.starting = starting;
    }

    /** Creates a server with the configured transport. */
    static RatisServer open(RaftSettings settings, PeerId self, HostThreads threads, RaftObserver observer)
            throws IOException {
        HostProperties properties =
                new HostProperties(RatisProfile.of(settings), threads.memberPool(), threads.timer());
        return switch (settings.transport().kind()) {
            case GRPC -> {
                GrpcTransport.configure(properties, settings);
                yield open(settings, self, properties, GrpcTransport.parameters(settings));
            }
            case NETTY -> {
                TransportType.configure(properties);
                yield open(settings, self, properties, TransportType.parameters(ratisId(self), settings, observer));
            }
        };
    }

    /** Creates a server with Flotilla's transport over another wire than TCP. */
    static RatisServer open(RaftSettings settings, PeerId self, HostThreads threads, Wire.Factory wires)
            throws IOException {
        HostProperties properties =
                new HostProperties(RatisProfile.of(settings), threads.memberPool(), threads.timer());
        TransportType.configure(properties);
        return open(settings, self, properties, TransportType.parameters(ratisId(self), settings, wires));
    }

    private static RaftPeerId ratisId(PeerId self) {
        return RaftPeerId.valueOf(self.value());
    }

    private static RatisServer open(
            RaftSettings settings, PeerId self, HostProperties properties, Parameters parameters) throws IOException {
        Map<RaftGroupId, StateMachine> starting = properties.starting();
        ReadIndexTracker tracker = new ReadIndexTracker();
        tracker.putInto(parameters);
        // Ratis starts all groups in its directory together, and none if one fails. It lists them when it is built,
        // so it is built with a directory that does not exist, and the host adds the groups one by one.
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(settings.directory().resolve(NOWHERE).toFile()));
        RaftServer server = RaftServer.newBuilder()
                .setServerId(ratisId(self))
                .setProperties(properties)
                .setParameters(parameters)
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStateMachineRegistry(group -> stateMachineOf(starting, group))
                .setThreadGroup(new RatisThreadGroup(self.value()))
                .build();
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(settings.directory().toFile()));
        return new RatisServer(server, properties, starting, tracker);
    }

    private static StateMachine stateMachineOf(Map<RaftGroupId, StateMachine> starting, RaftGroupId group) {
        StateMachine stateMachine = starting.get(group);
        if (stateMachine == null) {
            // Ratis's admin API lets any caller add a group.
            throw new IllegalStateException("group " + group.getUuid() + " was not requested by this process");
        }
        return stateMachine;
    }

    /** Returns the tracker with which this server's leaders confirm their leadership. */
    ReadIndexTracker readIndexTracker() {
        return readIndexTracker;
    }

    RaftPeerId peerId() {
        return server.getId();
    }

    /** Returns the listening port. Valid only after {@link #start}. */
    int port() {
        return server.getServerRpc().getInetSocketAddress().getPort();
    }

    void start() throws IOException {
        try {
            server.start();
        } catch (ExitUtils.ExitException exit) {
            throw new IOException("the Raft port cannot be opened: " + exit.getMessage(), exit);
        }
    }

    /** Sets whether the members must wait before they start elections. They still vote. */
    void setElectionsPaused(boolean paused) {
        properties.elections().setPaused(paused);
    }

    /** Sets the election timeout of members that have not seen a leader. */
    void setFirstElectionTimeout(Duration min, Duration max) {
        properties.setFirstElectionTimeout(RatisProfile.time(min), RatisProfile.time(max));
    }

    /**
     * Starts the member of a group.
     *
     * @param format whether the group has no files yet
     */
    void add(GroupId id, List<Peer> peers, GroupStateMachine stateMachine, boolean format, InProcessRequests requests)
            throws IOException {
        RaftGroupId group = RatisPeers.group(id);
        starting.put(group, stateMachine);
        try {
            RaftClientReply reply = server.groupManagement(GroupManagementRequest.newAdd(
                    requests.client(), server.getId(), requests.nextCallId(), RatisPeers.group(id, peers), format));
            if (!reply.isSuccess()) {
                throw new IOException("group " + id + " did not start", reply.getException());
            }
        } catch (IOException | RuntimeException failure) {
            stateMachine.abandon(failure);
            throw failure;
        } finally {
            starting.remove(group);
        }
    }

    /**
     * Stops a group's member after it has applied the committed entries, and keeps its Raft files.
     *
     * @throws IOException if the stop fails or times out; a repeated call waits for the same stop
     */
    void remove(GroupId id, InProcessRequests requests, Duration timeout) throws IOException {
        RaftGroupId group = RatisPeers.group(id);
        AsyncStop asyncStop = stops.computeIfAbsent(
                id,
                begun -> AsyncStop.begin(
                        "group " + id,
                        group.toString(),
                        () -> remove(GroupManagementRequest.newRemove(
                                requests.client(), server.getId(), requests.nextCallId(), group, false, false))));
        try {
            asyncStop.await(timeout);
        } finally {
            if (asyncStop.isDone()) {
                stops.remove(id, asyncStop);
            }
        }
        readIndexTracker.forget(id.value());
        if (server.getServerRpc() instanceof PerGroupState transport) {
            transport.forget(id.value());
        }
    }

    private void remove(GroupManagementRequest request) {
        try {
            server.groupManagementAsync(request).join();
        } catch (CompletionException failure) {
            if (!(failure.getCause()
                    instanceof GroupMismatchException)) { // otherwise an earlier, failed stop removed it
                throw failure;
            }
        }
    }

    void close(Duration timeout) throws IOException {
        AsyncStop.begin("the Raft server", server.getId().toString(), () -> {
                    try {
                        server.close();
                    } catch (IOException failure) {
                        throw new UncheckedIOException(failure);
                    }
                })
                .await(timeout);
    }
}
