package io.flotilla.raftlog.raft.ratis.replication;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * The appenders of all groups that this server leads, by group and follower.
 *
 * <p>Threading: thread-safe.
 */
public final class AppenderRegistry {
    private record Key(UUID group, RaftPeerId follower) {}

    private final Map<Key, PipelinedAppender> all = new ConcurrentHashMap<>();

    public void add(PipelinedAppender appender) {
        all.put(keyOf(appender), appender);
    }

    /** Removes the appender, unless a newer one for the same follower has replaced it. */
    public void remove(PipelinedAppender appender) {
        all.remove(keyOf(appender), appender);
    }

    public Optional<PipelinedAppender> find(UUID group, RaftPeerId follower) {
        return Optional.ofNullable(all.get(new Key(group, follower)));
    }

    void forEach(Consumer<PipelinedAppender> action) {
        all.values().forEach(action);
    }

    public void forEachOf(RaftPeerId follower, Consumer<PipelinedAppender> action) {
        all.forEach((key, appender) -> {
            if (key.follower().equals(follower)) {
                action.accept(appender);
            }
        });
    }

    private static Key keyOf(PipelinedAppender appender) {
        return new Key(appender.group(), appender.getFollowerId());
    }
}
