package io.flotilla.raftlog.raft.ratis.replication;

import io.flotilla.raftlog.raft.ratis.liveness.FollowerHost;
import io.flotilla.raftlog.raft.ratis.rpc.CallIds;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * The appenders of all groups that this server leads, by follower and group.
 *
 * <p>Threading: thread-safe.
 */
public final class AppenderRegistry {
    private final Map<RaftPeerId, OfPeer> peers = new ConcurrentHashMap<>();
    private final CallIds ids;

    /**
     * @param awake the appenders that do not hibernate
     * @param disconnected whether the appenders wait for the heartbeats between the hosts to open a connection
     */
    record OfPeer(
            FollowerHost host,
            Map<UUID, PipelinedAppender> all,
            Set<PipelinedAppender> awake,
            AtomicBoolean disconnected) {}

    public AppenderRegistry(CallIds ids) {
        this.ids = ids;
    }

    private OfPeer of(RaftPeerId follower) {
        return peers.computeIfAbsent(
                follower,
                first -> new OfPeer(
                        new FollowerHost(ids.next()),
                        new ConcurrentHashMap<>(),
                        ConcurrentHashMap.newKeySet(),
                        new AtomicBoolean()));
    }

    public FollowerHost hostOf(RaftPeerId follower) {
        return of(follower).host();
    }

    void add(PipelinedAppender appender) {
        of(appender.getFollowerId()).all().put(appender.group(), appender);
    }

    /** Removes the appender, unless a newer one for the same follower has replaced it. */
    void remove(PipelinedAppender appender) {
        of(appender.getFollowerId()).all().remove(appender.group(), appender);
    }

    void setAwake(PipelinedAppender appender, boolean awake) {
        if (awake) {
            of(appender.getFollowerId()).awake().add(appender);
        } else {
            of(appender.getFollowerId()).awake().remove(appender);
        }
    }

    public Optional<PipelinedAppender> find(UUID group, RaftPeerId follower) {
        return Optional.ofNullable(of(follower).all().get(group));
    }

    /** Visits the appenders of a follower that do not hibernate. The others have no request in flight. */
    public void forEachAwake(RaftPeerId follower, Consumer<PipelinedAppender> action) {
        of(follower).awake().forEach(action);
    }

    /** Records whether a peer has a connection. Its appenders send nothing without one, and wake when it has one again. */
    public void setConnected(RaftPeerId follower, boolean connected) {
        if (of(follower).disconnected().getAndSet(!connected) && connected) {
            of(follower).all().values().forEach(PipelinedAppender::connected);
        }
    }

    boolean isDisconnected(RaftPeerId follower) {
        return of(follower).disconnected().get();
    }

    /** Visits the peers that follow this server in any group. */
    void forEachPeer(BiConsumer<RaftPeerId, OfPeer> action) {
        peers.forEach((follower, appenders) -> {
            if (!appenders.all().isEmpty()) {
                action.accept(follower, appenders);
            }
        });
    }
}
