package io.flotilla.raftlog.raft.ratis.replication;

import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * The send times of the heartbeats to one follower that have no response yet. Only the newest are kept. The response to
 * an older one still shows that the follower is alive, but does not extend the lease.
 *
 * <p>Threading: confined to the appender's serial task.
 */
final class PendingHeartbeats {
    private static final int KEPT_MAX = 32;

    private final Map<Long, Timestamp> sentAt = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, Timestamp> eldest) {
            return size() > KEPT_MAX;
        }
    };

    void add(long call, Timestamp at) {
        sentAt.put(call, at);
    }

    @Nullable
    Timestamp remove(long call) {
        return sentAt.remove(call);
    }

    void clear() {
        sentAt.clear();
    }
}
