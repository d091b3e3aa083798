package io.flotilla.broker.wiring;

import io.flotilla.broker.disk.DiskTimes;
import io.flotilla.manager.ClusterMetadata;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.raftlog.raft.Leadership;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The operations that depend on how far a broker has started. The defaults are those of a broker without a cluster. */
public interface Stage {
    /** The stage of a broker that is only a {@link ListeningBroker}. */
    Stage DISCOVERING = new Stage() {};

    /** Returns a broker's registration, if this broker knows it. */
    default Optional<BrokerRegistration> registrationOf(int brokerId) {
        return Optional.empty();
    }

    /** Returns the metadata if it is known to be newer than this broker's start, as access control requires. */
    default Optional<ClusterMetadata> currentMetadata() {
        return Optional.empty();
    }

    /** Unfences this broker, and completes with whether its metadata has every change made before the call. */
    default CompletableFuture<Boolean> refreshMetadata() {
        return CompletableFuture.completedFuture(true);
    }

    /** Returns the last known disk times of the other brokers that respond. */
    default List<DiskTimes> peerDiskTimes(Duration refreshInterval) {
        return List.of();
    }

    default Leadership leadershipOf(String topic, int partition) {
        return Leadership.UNKNOWN;
    }

    /** Transfers this broker's leaderships to other brokers and announces the shutdown to the cluster. */
    default void prepareShutdown(Duration transferTimeout) {}

    /** Makes closing leave the files as a killed process would, without final checkpoints and snapshots. */
    default void abandon() {}
}
