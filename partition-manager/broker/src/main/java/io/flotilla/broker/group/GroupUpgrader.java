package io.flotilla.broker.group;

import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.metadata.group.GroupResult;
import java.util.concurrent.CompletableFuture;

/** Joins a member that uses Kafka's consumer protocol, and with it upgrades the group if that has classic members. */
@FunctionalInterface
public interface GroupUpgrader {
    /** For a coordinator that runs no classic groups. */
    GroupUpgrader NONE =
            (coordinator, command) -> coordinator.change(command.join().group(), command);

    /** Fails, or throws, with GROUP_NOT_EMPTY if the group cannot be upgraded, and with OVERLOADED if it cannot be yet. */
    CompletableFuture<GroupResult> join(GroupCoordinator coordinator, GroupCommand.KafkaJoin command);
}
