package io.flotilla.broker.group;

import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.NotLeader;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Gives the listeners the group coordinator if it runs on this broker, and NOT_LEADER otherwise. */
public final class CoordinatorLookup {
    private final GroupCoordinator coordinator;
    private volatile GroupUpgrader upgrader = GroupUpgrader.NONE;

    public CoordinatorLookup(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    /**
     * @throws NotLeader with the coordinator, if it is known
     * @throws io.flotilla.protocol.error.Refused LEADER_NOT_READY
     */
    public GroupCoordinator coordinator() {
        coordinator.requireCoordinator();
        return coordinator;
    }

    /** Makes the coordinator's views of groups, and its joins, take account of the Kafka listener's classic groups. */
    public void include(ClassicGroupReports reports, GroupUpgrader classicGroups) {
        upgrader = classicGroups;
        coordinator.views().include(reports);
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
}
