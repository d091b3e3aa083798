package io.flotilla.chaos.check.availability;

import io.flotilla.chaos.fault.FaultId;
import io.flotilla.cli.diagnosis.Cause;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** What the doctor must say about each kind of fault. */
final class FaultCauses {
    /** These follow from many faults, also on other brokers, so naming them is never wrong. */
    static final Set<Cause> CONSEQUENCES = EnumSet.of(
            Cause.METADATA_WITHOUT_LEADER,
            Cause.MAJORITY_DOWN,
            Cause.PARTITION_WITHOUT_LEADER,
            Cause.REPLICA_MISSING,
            Cause.FOLLOWER_BEHIND,
            Cause.CONSUMER_STUCK,
            Cause.REBALANCE_STUCK,
            Cause.CONSUMER_FALLING_BEHIND,
            Cause.NOT_CHECKED);

    private FaultCauses() {}

    /** Returns the causes of which any one names the fault. A broker that exits because of it is down. */
    static Set<Cause> of(FaultId kind) {
        return switch (kind) {
            case KILL, TERMINATE, POWER_LOSS, TORN_WRITE, ROLLING_RESTART, NEW_ADDRESSES ->
                EnumSet.of(Cause.BROKER_DOWN);
            case PAUSE, SCARCE_RESOURCES ->
                EnumSet.of(Cause.BROKER_DOWN, Cause.BROKER_ISOLATED, Cause.NETWORK_DEGRADED, Cause.DISK_SLOW);
            case PARTITION,
                    PARTITION_ONE_WAY,
                    PARTIAL_PARTITION,
                    RESET,
                    SLOW_LINK,
                    LOSSY_LINK,
                    DAMAGED_LINK,
                    NARROW_LINK,
                    SWIZZLE ->
                EnumSet.of(
                        Cause.BROKER_ISOLATED,
                        Cause.NETWORK_DEGRADED,
                        Cause.FOLLOWER_BEHIND,
                        Cause.BROKER_DOWN,
                        Cause.CLUSTER_UNREACHABLE);
            case SLOW_DISK, FROZEN_DISK -> EnumSet.of(Cause.DISK_SLOW, Cause.DISK_STALLED);
            case FULL_DISK -> EnumSet.of(Cause.DISK_FULL, Cause.BROKER_DOWN);
            case IO_ERROR, READ_ONLY_DISK, BIT_ROT, FAILPOINT -> EnumSet.of(Cause.REPLICA_FAILED, Cause.BROKER_DOWN);
            case CLOCK -> EnumSet.of(Cause.CLOCK_SKEW);
            case METADATA_LOSS -> EnumSet.of(Cause.METADATA_WITHOUT_LEADER, Cause.BROKER_DOWN);
            case STUCK_THREAD -> EnumSet.of(Cause.THREAD_STUCK, Cause.BACKGROUND_THREAD_STUCK, Cause.BROKER_DOWN);
            case FULL_HEAP -> EnumSet.of(Cause.HEAP_EXHAUSTED, Cause.BROKER_DOWN);
            case DEAD_LISTENER -> EnumSet.of(Cause.LISTENER_DOWN, Cause.BROKER_DOWN);
            case WIPE, RESTORE_ONE, RESTORE_ALL, LOW_SPACE_CATCH_UP ->
                EnumSet.of(Cause.REPLICA_DIVERGED, Cause.REPLICA_MISSING, Cause.BROKER_DOWN);
            case LYING_DISK, MEMBERSHIP, TRANSFER_STORM, CLIENT_FAULT -> EnumSet.noneOf(Cause.class);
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
