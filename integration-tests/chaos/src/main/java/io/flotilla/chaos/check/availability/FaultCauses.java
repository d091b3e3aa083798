package io.flotilla.chaos.check.availability;

import io.flotilla.chaos.fault.FaultId;
import java.util.Map;
import java.util.Set;

/** What the doctor must say about each kind of fault, by the names in its JSON output. */
final class FaultCauses {
    /** These follow from many faults, also on other brokers, so naming them is never wrong. */
    static final Set<String> CONSEQUENCES = Set.of(
            "metadata_without_leader",
            "majority_down",
            "partition_without_leader",
            "replica_missing",
            "follower_behind",
            "consumer_stuck",
            "rebalance_stuck",
            "consumer_falling_behind",
            "not_checked");

    private FaultCauses() {}

    /** Returns the causes of which any one names the fault. A broker that exits because of it is down. */
    static Set<String> of(FaultId kind) {
        return switch (kind) {
            case KILL, TERMINATE, POWER_LOSS, TORN_WRITE, ROLLING_RESTART, NEW_ADDRESSES -> Set.of("broker_down");
            case PAUSE, SCARCE_RESOURCES -> Set.of("broker_down", "broker_isolated", "network_degraded", "disk_slow");
            case PARTITION,
                    PARTITION_ONE_WAY,
                    PARTIAL_PARTITION,
                    RESET,
                    SLOW_LINK,
                    LOSSY_LINK,
                    DAMAGED_LINK,
                    NARROW_LINK,
                    SWIZZLE ->
                Set.of("broker_isolated", "network_degraded", "follower_behind", "broker_down", "cluster_unreachable");
            case SLOW_DISK, FROZEN_DISK -> Set.of("disk_slow", "disk_stalled");
            case FULL_DISK -> Set.of("disk_full", "broker_down");
            case IO_ERROR, READ_ONLY_DISK, BIT_ROT, FAILPOINT -> Set.of("replica_failed", "broker_down");
            case CLOCK -> Set.of("clock_skew");
            case METADATA_LOSS -> Set.of("metadata_without_leader", "broker_down");
            case STUCK_THREAD -> Set.of("thread_stuck", "background_thread_stuck", "broker_down");
            case FULL_HEAP -> Set.of("heap_exhausted", "broker_down");
            case DEAD_LISTENER -> Set.of("listener_down", "broker_down");
            case WIPE, RESTORE_ONE, RESTORE_ALL, LOW_SPACE_CATCH_UP ->
                Set.of("replica_diverged", "replica_missing", "broker_down");
            case LYING_DISK, MEMBERSHIP, TRANSFER_STORM, CLIENT_FAULT -> Set.of();
        };
    }

    /** Returns whether the doctor must report a fault even if no client waits. Brokers tolerate or repair the others. */
    static boolean isSevere(FaultId kind, Map<String, String> parameters) {
        String mode = parameters.getOrDefault("mode", "");
        return switch (kind) {
            case KILL,
                    TERMINATE,
                    POWER_LOSS,
                    TORN_WRITE,
                    PARTITION,
                    PARTITION_ONE_WAY,
                    PARTIAL_PARTITION,
                    SWIZZLE,
                    FULL_DISK,
                    READ_ONLY_DISK,
                    FROZEN_DISK,
                    METADATA_LOSS,
                    DEAD_LISTENER -> true;
            case PAUSE -> !mode.equals("strobe");
            case RESET -> !mode.equals("half-open");
            case SLOW_LINK -> magnitude(parameters, "delay.ms") >= 1_000;
            case SLOW_DISK -> magnitude(parameters, "delay.ms") >= 300;
            case IO_ERROR -> mode.equals("forever");
            case CLOCK -> mode.equals("jump") && magnitude(parameters, "by.ms") >= 120_000;
            default -> false;
        };
    }

    private static long magnitude(Map<String, String> parameters, String name) {
        return Math.abs(Long.parseLong(parameters.getOrDefault(name, "0")));
    }
}
