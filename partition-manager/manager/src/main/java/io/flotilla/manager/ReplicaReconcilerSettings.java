package io.flotilla.manager;

import io.flotilla.protocol.time.Backoff;
import java.time.Duration;

/**
 * The settings of a {@link ReplicaReconciler}.
 *
 * @param changesPerStepMax replicas created before the image is read again; 1 or more
 * @param interval how often the image and the replicas are compared when no new image arrives; more than 0
 * @param backoff the delays before a replica's change is retried
 */
public record ReplicaReconcilerSettings(int changesPerStepMax, Duration interval, Backoff backoff) {
    public static final ReplicaReconcilerSettings DEFAULT = new ReplicaReconcilerSettings(
            512, Duration.ofSeconds(5), new Backoff(Duration.ofMillis(200), Duration.ofSeconds(30)));

    public ReplicaReconcilerSettings {
        if (changesPerStepMax < 1) {
            throw new IllegalArgumentException("changesPerStepMax is " + changesPerStepMax + "; allowed: 1 or more");
        }
        if (interval.toMillis() < 1) {
            throw new IllegalArgumentException("interval is " + interval + "; allowed: 1 ms or more");
        }
    }
}
