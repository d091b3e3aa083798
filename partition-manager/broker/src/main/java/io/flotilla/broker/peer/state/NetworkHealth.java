package io.flotilla.broker.peer.state;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.broker.health.Alarm;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/**
 * Decides whether this broker's network is slow: all other brokers respond late to it, but not to each other. Raft leaves such
 * a broker its leaderships, because its heartbeats still arrive at the usual interval. Intervals are counted instead of time,
 * which ignores a pause of the process.
 *
 * <p>Threading: thread-safe; no method blocks.
 */
public final class NetworkHealth {
    /** A linearizable read takes up to three round trips, and clients commonly wait for five seconds. */
    private static final Duration SLOW_ROUND_TRIP_MIN = Duration.ofSeconds(1);

    private static final int SLOW_INTERVALS = 5;
    private static final int RECOVERY_INTERVALS = 10;
    private static final int HEALTHY_SKIPS = 2;

    private final int self;

    /** The first broker that has responded quickly in the current interval. */
    @GuardedBy("this")
    private OptionalInt nextFastPeer = OptionalInt.empty();

    @GuardedBy("this")
    private OptionalInt fastPeer = OptionalInt.empty();

    /** Whether a late response in the current interval came from a broker that has a fast link to a third one. */
    @GuardedBy("this")
    private boolean othersAreFaster;

    @GuardedBy("this")
    private Duration lateRoundTrip = Duration.ZERO;

    @GuardedBy("this")
    private int slowIntervals;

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
        } else if (itsFastPeer.orElse(self) != self) {
            othersAreFaster = true;
            lateRoundTrip = roundTrip;
        }
    }

    /** Returns whether to extend the current interval instead of ending it. A healthy network is measured less often. */
    synchronized boolean skipProbe() {
        return nextFastPeer.isPresent() && !isSlow() && skips++ < HEALTHY_SKIPS;
    }

    synchronized void endInterval() {
        skips = 0;
        fastPeer = nextFastPeer;
        boolean slow = fastPeer.isEmpty() && othersAreFaster;
        if (slow) {
            slowIntervals = Math.min(slowIntervals + 1, SLOW_INTERVALS);
        } else { // jitter can leave an interval without any response
            slowIntervals = fastPeer.isPresent() ? 0 : Math.max(0, slowIntervals - 1);
        }
        untilRecovered = slow && (isSlow() || slowIntervals == SLOW_INTERVALS)
                ? RECOVERY_INTERVALS
                : Math.max(0, untilRecovered - 1);
        nextFastPeer = OptionalInt.empty();
        othersAreFaster = false;
    }

    /** Returns a broker that responded quickly in the last interval. */
    public synchronized OptionalInt fastPeer() {
        return fastPeer;
    }

    public synchronized boolean isSlow() {
        return untilRecovered > 0;
    }

    public synchronized List<Alarm> alarms() {
        return isSlow()
                ? List.of(new Alarm(
                        Alarm.Kind.NETWORK_SLOW,
                        "a round trip to the other brokers took " + lateRoundTrip.toMillis() + " ms, and less than "
                                + SLOW_ROUND_TRIP_MIN.toMillis() + " ms between them"))
                : List.of();
    }
}
