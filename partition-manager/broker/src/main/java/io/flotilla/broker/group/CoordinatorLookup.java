package io.flotilla.broker.group;

import io.flotilla.broker.group.lag.PartitionLag;
import io.flotilla.broker.metadata.BrokerMetadata;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.NotLeader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Gives the listeners the group coordinator if it runs on this broker, and NOT_LEADER otherwise. */
public final class CoordinatorLookup {
    private final BrokerMetadata metadata;
    private final Optional<GroupCoordinator> coordinator;
    private final Optional<GroupLag> lag;
    private volatile GroupUpgrader upgrader = GroupUpgrader.NONE;

    /**
     * @param coordinator empty if this broker is never the coordinator
     * @param lag empty if this broker is never the coordinator
     */
    public CoordinatorLookup(BrokerMetadata metadata, Optional<GroupCoordinator> coordinator, Optional<GroupLag> lag) {
        this.metadata = metadata;
        this.coordinator = coordinator;
        this.lag = lag;
    }

    /**
     * @throws NotLeader with the coordinator, if it is known
     * @throws io.flotilla.protocol.error.Refused LEADER_NOT_READY
     */
    public GroupCoordinator coordinator() {
        GroupCoordinator own = coordinator.orElseThrow(() -> new NotLeader(
                "this broker is not the group coordinator; send the request to the metadata leader",
                0,
                metadata.quorum().leader()));
        own.requireCoordinator();
        return own;
    }

    /** Makes the coordinator's views of groups, and its joins, take account of the Kafka listener's classic groups. */
    public void include(ClassicGroupReports reports, GroupUpgrader classicGroups) {
        upgrader = classicGroups;
        coordinator.ifPresent(own -> own.views().include(reports));
    }

    public GroupUpgrader upgrader() {
        return upgrader;
    }

    /** Calls the coordinator. Fails as {@link #coordinator} or the call does. */
    public <T> CompletableFuture<T> call(Function<GroupCoordinator, CompletableFuture<T>> call) {
        try {
            return call.apply(coordinator());
        } catch (LogException refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    /** Returns a group's lag; empty if this broker is never the coordinator. */
    public CompletableFuture<List<PartitionLag>> lag(GroupEntry group) {
        return lag.map(known -> known.of(group)).orElseGet(() -> CompletableFuture.completedFuture(List.of()));
    }

    /** Returns the periodic measurement of lag; empty if this broker is never the coordinator. */
    public Optional<GroupLag> recentLag() {
        return lag;
    }

    /** Returns each group's total lag in records, by name, where it is known. */
    public CompletableFuture<Map<String, Long>> lags(List<GroupEntry> groups) {
        return lag.map(known -> known.totals(groups)).orElseGet(() -> CompletableFuture.completedFuture(Map.of()));
    }
}
