package io.flotilla.raftlog.raft.ratis.replication;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * The pipeline of AppendEntries requests to one follower that have no response yet, in send order (Raft dissertation,
 * §10.2.2). Until the follower has accepted a request, only one is sent at a time, because the follower may be down or
 * lack earlier entries.
 *
 * <p>A request holds its bytes of the {@link PeerBudget} while it is in flight. Every path that removes it must release
 * them: leaked bytes would be unavailable to all groups until the process ends.
 *
 * <p>Threading: confined to the appender's serial task.
 */
final class InFlightAppends {
    /**
     * A request in flight.
     *
     * @param previousIndex the index before its first entry
     * @param sentAt taken before it was sent
     */
    record Sent(long previousIndex, long lastIndex, long bytes, Timestamp sentAt) {
        long firstIndex() {
            return previousIndex + 1;
        }
    }

    private final int requestsMax;
    private final long bytesMax;
    private final PeerBudget budget;
    private final Map<Long, Sent> byCall = new LinkedHashMap<>();
    private long bytes;
    private boolean acknowledged;

    InFlightAppends(int requestsMax, long bytesMax, PeerBudget budget) {
        this.requestsMax = requestsMax;
        this.bytesMax = bytesMax;
        this.budget = budget;
    }

    boolean hasCapacity() {
        return byCall.isEmpty() || (acknowledged && byCall.size() < requestsMax && bytes < bytesMax);
    }

    boolean isEmpty() {
        return byCall.isEmpty();
    }

    int requests() {
        return byCall.size();
    }

    long bytes() {
        return bytes;
    }

    void add(long call, Sent sent) {
        byCall.put(call, sent);
        bytes += sent.bytes();
        budget.acquire(sent.bytes());
    }

    /** Enables pipelining, because the follower has accepted a request. */
    void acknowledged() {
        acknowledged = true;
    }

    /** Removes and returns a request; null if it is no longer tracked. */
    @Nullable
    Sent remove(long call) {
        Sent sent = byCall.remove(call);
        if (sent != null) {
            bytes -= sent.bytes();
            budget.release(sent.bytes());
        }
        return sent;
    }

    Optional<Sent> oldest() {
        return byCall.values().stream().findFirst();
    }

    /** Drops all requests, any of which may have been lost. */
    void clear() {
        long forgotten = bytes;
        byCall.clear();
        bytes = 0;
        acknowledged = false;
        budget.release(forgotten);
    }
}
