package io.flotilla.broker.disk;

import java.time.Duration;

/**
 * The measurements by which brokers compare their disks.
 *
 * @param delay the age of the oldest operation in progress or the duration of the last probe, whichever is greater
 * @param latency the typical duration of the recent probes; zero if it is unknown
 */
public record DiskTimes(Duration delay, Duration latency) {
    public static final DiskTimes UNMEASURED = new DiskTimes(Duration.ZERO, Duration.ZERO);

    /** Returns the worst case after some time, in which no operation has completed. */
    public DiskTimes after(Duration age) {
        return new DiskTimes(delay.plus(age), latency);
    }
}
