package io.flotilla.broker.peer.state;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.broker.health.Alarm;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/**
 * Decides whether this broker's network is degraded: its links to all other brokers are slow or keep breaking, but theirs to
 * each other do not. Raft leaves such a broker its leaderships, because enough of its heartbeats still arrive. Intervals are
 * counted instead of time, which ignores a pause of the process.
 *
 * <p>Threading: thread-safe; no method blocks.
 */
public final class NetworkHealth {
    /** A linearizable read takes up to three round trips, and clients commonly wait for five seconds. */
    private static final Duration SLOW_ROUND_TRIP_MIN = Duration.ofSeconds(1);

    private static final int DEGRADED_INTERVALS = 5;
    private static final int RECOVERY_INTERVALS = 10;
    private static final int HEALTHY_SKIPS = 2;

    private final int self;

    /** The first broker that has responded quickly in the current interval. */
    @GuardedBy("this")
    private OptionalInt nextFastPeer = OptionalInt.empty();

    @GuardedBy("this")
    private OptionalInt fastPeer = OptionalInt.empty();

    /** Whether a response in the current interval came over a bad link, from a broker that has a fast link to a third one. */
    @GuardedBy("this")
    private boolean othersAreFaster;

    @GuardedBy("this")
    private String observation = "";

    @GuardedBy("this")
    private int degradedIntervals;

    @GuardedBy("this")
    private int untilRecovered;

    @GuardedBy("this")
    private int skips;

    public NetworkHealth(int self) {
        this.self = self;
    }

    /** @param itsFastPeer the {@link #fastPeer()} of the broker that has responded */
    synchronized void responded(int broker, Duration roundTrip, OptionalInt itsFastPeer) {
        if (roundTrip.compareTo(SLOW_ROUND_TRIP_MIN) < 0) {
            nextFastPeer = OptionalInt.of(nextFastPeer.orElse(broker));
        } else {
            recordBadLink(
                    itsFastPeer,
                    "a round trip to the other brokers took " + roundTrip.toMillis() + " ms, and less than "
                            + SLOW_ROUND_TRIP_MIN.toMillis() + " ms between them");
        }
    }

    /** Records a response over a connection that has just replaced another. However quick, it does not make the link fast. */
    synchronized void respondedAfterReconnect(OptionalInt itsFastPeer) {
        recordBadLink(itsFastPeer, "the connections to the other brokers keep breaking, but not those between them");
    }

    @GuardedBy("this")
    private void recordBadLink(OptionalInt itsFastPeer, String observed) {
        if (itsFastPeer.orElse(self) != self) {
            othersAreFaster = true;
            observation = observed;
        }
    }

    /** Returns whether to extend the current interval instead of ending it. A healthy network is measured less often. */
    synchronized boolean skipProbe() {
        return nextFastPeer.isPresent() && !isDegraded() && skips++ < HEALTHY_SKIPS;
    }

    synchronized void endInterval() {
        skips = 0;
        fastPeer = nextFastPeer;
        boolean degraded = fastPeer.isEmpty() && othersAreFaster;
        if (degraded) {
            degradedIntervals = Math.min(degradedIntervals + 1, DEGRADED_INTERVALS);
        } else { // jitter can leave an interval without any response
            degradedIntervals = fastPeer.isPresent() ? 0 : Math.max(0, degradedIntervals - 1);
        }
        untilRecovered = degraded && (isDegraded() || degradedIntervals == DEGRADED_INTERVALS)
                ? RECOVERY_INTERVALS
                : Math.max(0, untilRecovered - 1);
        nextFastPeer = OptionalInt.empty();
        othersAreFaster = false;
    }

    /** Returns a broker that responded quickly in the last interval, over a stable connection. */
    public synchronized OptionalInt fastPeer() {
        return fastPeer;
    }

    public synchronized boolean isDegraded() {
        return untilRecovered > 0;
    }

    public synchronized List<Alarm> alarms() {
        return isDegraded() ? List.of(new Alarm(Alarm.Kind.NETWORK_DEGRADED, observation)) : List.of();
    }
}
