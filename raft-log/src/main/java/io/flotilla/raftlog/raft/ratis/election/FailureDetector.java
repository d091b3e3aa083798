package io.flotilla.raftlog.raft.ratis.election;

import io.flotilla.raftlog.raft.ratis.election.FastFailoverRules.Timeouts;
import io.flotilla.raftlog.raft.ratis.liveness.LeaderHosts;
import io.flotilla.raftlog.raft.ratis.net.Wire;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Decides which peers are lost.
 *
 * <p>A peer is lost when no connection to it has been open for about a third of an election timeout, because the connections of a dead process
 * close at once. It is also lost when nothing has been received from it for the mean election timeout, or longer if it leads many groups. A
 * member's own timer sleeps a whole timeout between checks, so it can take twice the maximum timeout.
 *
 * <p>Threading: thread-safe; one thread calls {@link #checkSilentPeers}.
 */
final class FailureDetector {
    /** The number of checks for silent peers per silence timeout. */
    private static final int CHECKS_PER_SILENCE = 15;

    /** A check that is this many intervals late means that this process was paused, not that its peers were silent. */
    private static final int LATE_TIMES = 3;

    private final Wire wire;
    private final LeaderHosts leaders;
    private final Timeouts timeouts;
    private final Map<RaftPeerId, Long> brokenSinceNanos = new ConcurrentHashMap<>();

    /** The peers that have been connected, and whether each is silent. */
    private final Map<RaftPeerId, Boolean> silent = new ConcurrentHashMap<>();

    private long checkedNanos = System.nanoTime();
    private volatile long awakeSinceNanos = System.nanoTime();

    FailureDetector(Wire wire, LeaderHosts leaders, Timeouts timeouts) {
        this.wire = wire;
        this.leaders = leaders;
        this.timeouts = timeouts;
    }

    /** Reports a broken lane, and returns whether the peer has thereby lost its last connection. */
    boolean onConnectionLost(RaftPeerId peer) {
        return wire.silentMillis(peer).isEmpty() && brokenSinceNanos.putIfAbsent(peer, System.nanoTime()) == null;
    }

    void onConnected(RaftPeerId peer) {
        brokenSinceNanos.remove(peer);
        silent.putIfAbsent(peer, false);
    }

    /** Returns how often to call {@link #checkSilentPeers}. */
    long checkIntervalMillis() {
        return Math.max(1, timeouts.silenceMillis() / CHECKS_PER_SILENCE);
    }

    /** Reports the peers that have become silent. After a pause of this process, all peers get the full timeout again. */
    void checkSilentPeers(Consumer<RaftPeerId> becameSilent) {
        long now = System.nanoTime();
        if (now - checkedNanos > TimeUnit.MILLISECONDS.toNanos(LATE_TIMES * checkIntervalMillis())) {
            awakeSinceNanos = now;
        }
        checkedNanos = now;
        silent.replaceAll((peer, before) -> {
            boolean is = isSilent(peer);
            if (is && !before) {
                becameSilent.accept(peer);
            }
            return is;
        });
    }

    boolean isLost(RaftPeerId peer) {
        Long since = brokenSinceNanos.get(peer);
        return since != null ? millisSince(since) >= timeouts.leaseMillis() : isSilent(peer);
    }

    private boolean isSilent(RaftPeerId peer) {
        return FastFailoverRules.isSilent(
                wire.silentMillis(peer),
                millisSince(awakeSinceNanos),
                new Timeouts(timeouts.leaseMillis(), timeouts.silenceMillis() + leaders.graceMillis(peer)));
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }
}
