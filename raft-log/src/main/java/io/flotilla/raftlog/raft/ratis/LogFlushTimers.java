package io.flotilla.raftlog.raft.ratis;

import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.RaftObserver;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;

/**
 * Reports the duration of Ratis's log flushes to each host's observer. Ratis has one metrics registry per JVM, which
 * can run several hosts. A log's metrics carry the member's name, which starts with the host's peer id.
 *
 * <p>Each flush allocates one small object, which is negligible next to its fsync.
 *
 * <p>Threading: thread-safe.
 */
final class LogFlushTimers {
    /** Separates the peer id from the group id in a member's name. */
    private static final char PEER_ENDS = '@';

    private static final Map<String, RaftObserver> OBSERVERS = new ConcurrentHashMap<>();

    private LogFlushTimers() {}

    /** Registers the observer of the logs that a host opens from now on. */
    static void watch(PeerId host, RaftObserver observer) {
        OBSERVERS.put(host.value(), observer);
    }

    static void forget(PeerId host, RaftObserver observer) {
        OBSERVERS.remove(host.value(), observer);
    }

    /** Returns the timer that Ratis requests, if it is the flush timer of a registered host's log. */
    static Optional<Timekeeper> timer(MetricRegistryInfo info, String name) {
        if (!name.equals(SegmentedRaftLogMetrics.RAFT_LOG_FLUSH_TIME)) {
            return Optional.empty();
        }
        String member = info.getPrefix();
        int end = member.indexOf(PEER_ENDS);
        return Optional.ofNullable(OBSERVERS.get(end < 0 ? member : member.substring(0, end)))
                .map(LogFlushTimers::timer);
    }

    private static Timekeeper timer(RaftObserver observer) {
        return () -> {
            long began = System.nanoTime();
            return () -> {
                long nanos = System.nanoTime() - began;
                observer.logFlushed(nanos);
                return nanos;
            };
        };
    }
}
