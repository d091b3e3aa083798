package io.flotilla.chaos.fault;

import io.flotilla.client.ReplicaDescription;
import io.flotilla.client.ReplicaRole;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Waits for brokers to recover after their disks have free space again. Shortly afterwards such a broker either reopens
 * its replicas, or exits and is restarted here.
 */
public final class DiskFullRecovery {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration STEADY = Duration.ofSeconds(3);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(2);

    private DiskFullRecovery() {}

    /**
     * Waits until the brokers have served for some seconds, and no longer allows them to exit. Replicas that stay
     * closed are left for the checker to find.
     */
    public static void await(FaultContext faultContext, Collection<Integer> victims) {
        Map<Integer, Long> servingSinceNanos = new HashMap<>();
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        while (!steady(victims, servingSinceNanos) && System.nanoTime() - deadlineNanos < 0) {
            faultContext.launch(victims);
            for (int id : victims) {
                if (hasOpenReplicas(faultContext, id) && knowsMetadataLeader(faultContext, id)) {
                    servingSinceNanos.putIfAbsent(id, System.nanoTime());
                } else {
                    servingSinceNanos.remove(id);
                }
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        victims.forEach(faultContext::forbidExit);
        faultContext.launch(victims);
        faultContext.awaitReady(victims);
    }

    private static boolean hasOpenReplicas(FaultContext faultContext, int id) {
        List<ReplicaDescription> replicas = faultContext.roles().replicas(id);
        return !replicas.isEmpty() && replicas.stream().noneMatch(replica -> replica.role() == ReplicaRole.FAILED);
    }

    /** A broker whose replica of the metadata has stopped knows none. It serves partitions for up to ten seconds more, then ends. */
    private static boolean knowsMetadataLeader(FaultContext faultContext, int id) {
        try {
            return MetricsPage.read(faultContext.cluster().httpAddress(id), PAGE_TIMEOUT)
                    .contains("\nflotilla_metadata_leader_known 1");
        } catch (IOException silent) {
            return false;
        }
    }

    private static boolean steady(Collection<Integer> victims, Map<Integer, Long> servingSinceNanos) {
        long now = System.nanoTime();
        return victims.stream().allMatch(id -> now - servingSinceNanos.getOrDefault(id, now) >= STEADY.toNanos());
    }
}
