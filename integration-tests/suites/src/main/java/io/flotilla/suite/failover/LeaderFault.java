package io.flotilla.suite.failover;

import static java.util.Objects.requireNonNull;

import io.flotilla.client.Admin;
import io.flotilla.cluster.BrokerNetworks;
import io.flotilla.cluster.ProcessCluster;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A fault of a broker, and the definition of the outage of the partitions that it led. The chaos harness's faults
 * select their victim while they are being injected; here it is selected beforehand, so that the time of injection is
 * exact.
 */
enum LeaderFault {
    /** SIGKILL. The kernel closes the broker's connections, so its peers notice at once. */
    KILL,
    /** SIGSTOP. The broker's connections stay open, but it sends nothing. */
    PAUSE,
    /** A network partition. The broker keeps running, but all packets to and from it are dropped. */
    CUT,
    /**
     * The broker is drained, as before maintenance: it transfers its leaderships one by one and keeps running.
     * Afterward it may lead again.
     */
    TRANSFER,
    /** SIGTERM, as in an upgrade. The broker transfers its leaderships one by one and exits. */
    STOP;

    /**
     * The cluster into which faults are injected.
     *
     * @param networks the brokers' network namespaces; null if they are on the loopback address, where nothing can be
     *     cut
     */
    record Target(ProcessCluster cluster, @Nullable BrokerNetworks networks) {
        private Admin admin() {
            return cluster.client().admin();
        }

        private BrokerNetworks cuttable() {
            return requireNonNull(networks, "the brokers have no networks that could be cut");
        }
    }

    /** Injects the fault and returns as soon as it is in place. */
    void inject(Target target, int victim) throws IOException {
        switch (this) {
            case KILL -> target.cluster().kill9(victim);
            case PAUSE -> target.cluster().pause(victim);
            case CUT -> target.cuttable().cut(victim);
            case TRANSFER -> target.admin().drainBroker(victim);
            case STOP -> target.cluster().stop(victim);
        }
    }

    /** Returns whether the fault is still in effect, verified independently of how it was injected. */
    boolean isActive(Target target, int victim) throws IOException {
        return switch (this) {
            case KILL, STOP -> !target.cluster().isRunning(victim);
            case PAUSE -> !target.cluster().respondingIds().contains(victim);
            case CUT -> !target.cuttable().isReachable(victim);
            case TRANSFER ->
                target.admin().describeCluster().brokers().stream()
                        .anyMatch(broker -> broker.brokerId() == victim
                                && broker.availability().draining());
        };
    }

    void heal(Target target, int victim) throws IOException {
        switch (this) {
            case KILL, STOP -> target.cluster().start(victim);
            case PAUSE -> target.cluster().resume(victim);
            case CUT -> target.cuttable().join(victim);
            case TRANSFER -> target.admin().undrainBroker(victim);
        }
    }

    /**
     * Returns how long a partition was unavailable, measured from the injection. During a leadership transfer the old
     * leader may keep responding for a while, so the outage is then the longest gap between two acknowledgements,
     * including {@link PartitionWriter#PAUSE}.
     */
    long outageNanos(long injectedNanos, LeaderChange.Seen change) {
        return transfersLeadership() ? change.longestGapNanos() : change.ackedNanos() - injectedNanos;
    }

    private boolean transfersLeadership() {
        return this == TRANSFER || this == STOP;
    }

    boolean needsNetworks() {
        return this == CUT;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
