package io.flotilla.broker.kafka.group.admin;

import io.flotilla.broker.group.CoordinatorLookup;
import io.flotilla.broker.group.GroupCoordinator;
import io.flotilla.metadata.group.Groups;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Reads the coordinator's groups linearizably: a read sees every change that was acknowledged before it. */
public final class GroupReader {
    private final CoordinatorLookup access;

    public GroupReader(CoordinatorLookup access) {
        this.access = access;
    }

    /** Fails as {@link CoordinatorLookup#call} does. */
    <T> CompletableFuture<T> read(BiFunction<GroupCoordinator, Groups, CompletableFuture<T>> reader) {
        return access.call(coordinator -> coordinator.read().thenCompose(all -> reader.apply(coordinator, all)));
    }
}
