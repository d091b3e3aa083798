package io.flotilla.broker.peer.heartbeat;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.broker.health.Alarm;
import java.time.Duration;
import java.util.List;

/**
 * Whether this broker's heartbeats reach a metadata leader. A broker that is cut off never receives the image in which it is
 * fenced, so it must conclude that itself. Heartbeats are counted instead of time, which ignores a pause of the process.
 *
 * <p>Threading: thread-safe; no method blocks.
 */
public final class MetadataContact {
    /** After an outage of the metadata, every broker has contact again within this many heartbeats of the first. */
    private static final int RECOVERY_HEARTBEATS = 2;

    private final Duration interval;
    private final Duration sessionTimeout;
    private final long missedMax;

    /** The heartbeats that were due since the last response. */
    @GuardedBy("this")
    private long missed;

    @GuardedBy("this")
    private int untilRecovered;

    /** @param sessionTimeout at least twice the interval between heartbeats */
    public MetadataContact(Duration interval, Duration sessionTimeout) {
        this.interval = interval;
        this.sessionTimeout = sessionTimeout;
        this.missedMax = sessionTimeout.dividedBy(interval);
    }

    /** Returns the time in which a response must arrive to count. */
    Duration deadline() {
        return sessionTimeout.dividedBy(2);
    }

    synchronized void heartbeatDue() {
        missed++;
        untilRecovered = isLost() ? RECOVERY_HEARTBEATS : Math.max(0, untilRecovered - 1);
    }

    synchronized void leaderResponded() {
        missed = 0;
    }

    /** Returns whether no leader has responded for a session timeout. Either this broker is cut off, or there is none. */
    public synchronized boolean isLost() {
        return missed > missedMax;
    }

    /**
     * Returns whether the broker may get leaderships. This ends well before the contact is lost and begins after it is back, so
     * no leadership moves when all brokers lose the metadata leader at about the same time.
     */
    public synchronized boolean isStable() {
        return missed <= missedMax / 2 && untilRecovered == 0;
    }

    public synchronized List<Alarm> alarms() {
        return isLost()
                ? List.of(new Alarm(
                        Alarm.Kind.BROKER_ISOLATED,
                        "no leader of the metadata has responded for "
                                + interval.multipliedBy(missed).toSeconds() + " s"))
                : List.of();
    }
}
