package io.flotilla.broker.disk;

import io.flotilla.broker.disk.DiskHealth.State;
import io.flotilla.raftlog.io.DiskOperations.Pending;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The state machine that turns a disk's measurements into its {@link DiskHealth}. It uses no clock and does no I/O.
 *
 * <p>Threading: not thread-safe.
 */
final class DiskHealthRules {
    /** No Raft group that includes this broker has a quorum with fewer other brokers. */
    private static final int SUCCESSORS_MIN = 2;

    /** A disk that is faster than this is not slow, however fast the others are. */
    private static final Duration SLOW_LATENCY_MIN = Duration.ofMillis(20);

    private static final int SLOW_FACTOR = 20;

    /** The recovery delay in timeouts. It doubles with each relapse, and is reset after twice the maximum without one. */
    private static final int RECOVERY_TIMEOUTS_MIN = 2;

    private static final int RECOVERY_TIMEOUTS_MAX = 128;

    private final long timeoutMillis;
    private final Supplier<List<DiskTimes>> peers;

    private DiskHealth health = DiskHealth.HEALTHY;
    private int recoveryTimeouts;

    /** When the broker was last isolated or slow. */
    private long unfitAtMillis;

    /** @param peers returns the times of the other brokers that respond; not called while this disk is fast */
    DiskHealthRules(Duration timeout, Supplier<List<DiskTimes>> peers) {
        this.timeoutMillis = timeout.toMillis();
        this.peers = peers;
    }

    static DiskTimes timesOf(Duration pending, ProbeWindow probes) {
        return new DiskTimes(pending.compareTo(probes.last()) > 0 ? pending : probes.last(), probes.typical());
    }

    /** @param nowMillis 0 or more, and never less than before */
    DiskHealth next(long nowMillis, Pending oldest, ProbeWindow probes) {
        Duration pending = Duration.ofMillis(oldest.ageMillis());
        DiskHealth next = stall(oldest, timesOf(pending, probes))
                .or(() -> slowness(probes).map(reason -> new DiskHealth(State.SLOW, false, pending, reason)))
                .orElseGet(() -> recovery(nowMillis, pending));
        if (isUnfit(next)) {
            if (!isUnfit(health)) {
                boolean relapse =
                        recoveryTimeouts > 0 && nowMillis - unfitAtMillis < 2 * timeoutMillis * RECOVERY_TIMEOUTS_MAX;
                recoveryTimeouts =
                        relapse ? Math.min(2 * recoveryTimeouts, RECOVERY_TIMEOUTS_MAX) : RECOVERY_TIMEOUTS_MIN;
            }
            unfitAtMillis = nowMillis;
        }
        health = next;
        return next;
    }

    private static boolean isUnfit(DiskHealth health) {
        return health.isolated() || health.state() == State.SLOW;
    }

    private Optional<DiskHealth> stall(Pending oldest, DiskTimes own) {
        boolean overdue = oldest.ageMillis() >= timeoutMillis;
        if (!overdue && (health.state() != State.STALLED || works(own))) {
            return Optional.empty();
        }
        boolean hasSuccessors = peers.get().stream().filter(this::works).count() >= SUCCESSORS_MIN;
        // When its successors fail, a disk that completes operations can restore the quorum, however slow it is.
        boolean isolated = health.isolated() ? overdue || hasSuccessors : overdue && hasSuccessors;
        String reason = overdue
                ? oldest.description() + " has not returned for " + oldest.ageMillis() / 1000 + " s"
                : "writes to the disk still take " + own.delay().toMillis() + " ms after a stall";
        return Optional.of(new DiskHealth(State.STALLED, isolated, Duration.ofMillis(oldest.ageMillis()), reason));
    }

    /** Half the timeout, because a disk that has stalled together with this one may have been idle at first. */
    private boolean works(DiskTimes disk) {
        return disk.delay().toMillis() < timeoutMillis / 2;
    }

    /**
     * Compares this disk's fast probes with the typical probes of the others. A busy processor delays only some probes, and when
     * all disks slow down or recover together, no broker finds that it is the only slow one. A slow disk must be twice as fast
     * as the limits to recover.
     */
    private Optional<String> slowness(ProbeWindow probes) {
        boolean wasSlow = health.state() == State.SLOW;
        Duration own = probes.sustained().multipliedBy(wasSlow ? 2 : 1);
        if (own.compareTo(SLOW_LATENCY_MIN) < 0) {
            return Optional.empty();
        }
        List<Duration> others = peers.get().stream()
                .map(DiskTimes::latency)
                .filter(latency -> !latency.isZero())
                .sorted()
                .toList();
        if (others.size() < (wasSlow ? 1 : SUCCESSORS_MIN)) {
            return Optional.empty();
        }
        Duration median = others.get(others.size() / 2);
        return own.compareTo(median.multipliedBy(SLOW_FACTOR)) < 0
                ? Optional.empty()
                : Optional.of(
                        "a sync takes " + probes.typical().toMillis() + " ms on this broker's disk, and less than "
                                + (median.toMillis() + 1) + " ms on the other brokers' disks");
    }

    private DiskHealth recovery(long nowMillis, Duration pending) {
        long leftMillis = unfitAtMillis + recoveryTimeouts * timeoutMillis - nowMillis;
        return leftMillis > 0
                ? new DiskHealth(
                        State.RECOVERING,
                        false,
                        pending,
                        "the disk works again, and the broker accepts leaderships in " + (leftMillis + 999) / 1000
                                + " s")
                : new DiskHealth(State.HEALTHY, false, pending, "");
    }
}
