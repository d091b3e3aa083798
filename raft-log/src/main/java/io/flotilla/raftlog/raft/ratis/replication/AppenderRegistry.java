package io.flotilla.raftlog.raft.ratis.replication;

import io.flotilla.raftlog.raft.ratis.liveness.FollowerHost;
import io.flotilla.raftlog.raft.ratis.rpc.CallIds;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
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

    /** @param awake the appenders that do not hibernate */
    record OfPeer(FollowerHost host, Map<UUID, PipelinedAppender> all, Set<PipelinedAppender> awake) {}

    public AppenderRegistry(CallIds ids) {
        this.ids = ids;
    }

    private OfPeer of(RaftPeerId follower) {
        return peers.computeIfAbsent(
                follower,
                first -> new OfPeer(
                        new FollowerHost(ids.next()), new ConcurrentHashMap<>(), ConcurrentHashMap.newKeySet()));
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

    public void forEachOf(RaftPeerId follower, Consumer<PipelinedAppender> action) {
        of(follower).all().values().forEach(action);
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
