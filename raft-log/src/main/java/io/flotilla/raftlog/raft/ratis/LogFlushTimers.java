package io.flotilla.raftlog.raft.ratis;

import io.flotilla.raftlog.io.DiskOperations;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.RaftObserver;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;

/**
 * Reports the duration of Ratis's log flushes to each host's observer, and registers them in
 * {@link DiskOperations}. Ratis has one metrics registry per JVM, which
 * can run several hosts. A log's metrics carry the member's name, which starts with the host's peer id.
 *
 * <p>Each flush allocates a few small objects, which is negligible next to its fsync.
 *
 * <p>Threading: thread-safe.
 */
final class LogFlushTimers {
    /** Separates the peer id from the group id in a member's name. */
    private static final char PEER_ENDS = '@';

    private static final Map<String, Host> HOSTS = new ConcurrentHashMap<>();

    private record Host(Path directory, RaftObserver observer) {}

    private LogFlushTimers() {}

    /** Registers the observer of the logs that a host opens from now on. */
    static void watch(PeerId host, Path directory, RaftObserver observer) {
        HOSTS.put(host.value(), new Host(directory, observer));
    }

    static void forget(PeerId host, Path directory, RaftObserver observer) {
        HOSTS.remove(host.value(), new Host(directory, observer));
    }

    /** Returns the timer that Ratis requests, if it is the flush timer of a registered host's log. */
    static Optional<Timekeeper> timer(MetricRegistryInfo info, String name) {
        if (!name.equals(SegmentedRaftLogMetrics.RAFT_LOG_FLUSH_TIME)) {
            return Optional.empty();
        }
        String member = info.getPrefix();
        int end = member.indexOf(PEER_ENDS);
        return Optional.ofNullable(HOSTS.get(end < 0 ? member : member.substring(0, end)))
                .map(LogFlushTimers::timer);
    }

    private static Timekeeper timer(Host host) {
        DiskOperations operations = DiskOperations.of(host.directory());
        return () -> {
            DiskOperations.Operation flush = operations.begin("a sync of a Raft log in", host.directory(), 0);
            long began = System.nanoTime();
            return () -> {
                flush.end();
                long nanos = System.nanoTime() - began;
                host.observer().logFlushed(nanos);
                return nanos;
            };
        };
    }
}
