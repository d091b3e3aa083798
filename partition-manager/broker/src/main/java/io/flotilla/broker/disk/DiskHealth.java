package io.flotilla.broker.disk;

import java.time.Duration;

/**
 * How a broker's disk responds, and what the broker does about it.
 *
 * @param isolated whether the broker has disconnected from its peers and clients. A broker with a stalled disk does that only
 *     if other brokers can take over
 * @param pending the age of the oldest operation in progress, without pauses of the process
 * @param reason describes the state with its measurements; empty if the disk is healthy
 */
public record DiskHealth(State state, boolean isolated, Duration pending, String reason) {
    /** Also the health of a disk that is not measured. */
    public static final DiskHealth HEALTHY = new DiskHealth(State.HEALTHY, false, Duration.ZERO, "");

    public enum State {
        HEALTHY,
        /** Much slower than the disks of the other brokers. The broker transfers its leaderships to them. */
        SLOW,
        /** A read, write or sync has been in progress for {@code disk.stall.timeout.ms}. */
        STALLED,
        /** Was slow or stalled, and has not worked for long enough to get leaderships again. */
        RECOVERING
    }
}
