package io.flotilla.raftlog.raft.ratis;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.ReplicatedStateFactory;
import io.flotilla.raftlog.raft.ratis.election.FirstElectionTimeout;
import io.flotilla.raftlog.raft.ratis.store.GroupStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Opens the groups in a host's directory at startup, after finishing the work that a crash interrupted. A group that
 * fails to open is recorded as refused and does not affect the others.
 *
 * <p>Threading: groups open in parallel on the host's workers.
 */
final class StartupRecovery {
    private final MemberRegistry registry;
    private final ReplicatedStateFactory factory;
    private final GroupStore store;
    private final FirstElectionTimeout firstElectionTimeout;

    StartupRecovery(
            MemberRegistry registry,
            ReplicatedStateFactory factory,
            GroupStore store,
            FirstElectionTimeout firstElectionTimeout) {
        this.registry = registry;
        this.factory = factory;
        this.store = store;
        this.firstElectionTimeout = firstElectionTimeout;
    }

    /** Returns when every group is open, refused, deleted or quarantined. */
    void run(Executor workers) throws IOException {
        List<GroupId> found = store.recover();
        found.forEach(firstElectionTimeout::add);
        List<CompletableFuture<Void>> openings = new ArrayList<>();
        for (GroupId id : found) {
            openings.add(CompletableFuture.runAsync(() -> recover(id), workers));
        }
        openings.forEach(CompletableFuture::join);
    }

    private void recover(GroupId id) {
        try {
            if (store.deleteIfUnfinished(id)) {
                return;
            }
            Optional<ReplicatedState> state = factory.stateOf(id);
            if (state.isEmpty()) {
                store.discardUnknown(id);
                return;
            }
            registry.open(id, state.get(), List.of(), store::openExisting);
        } catch (IOException | RuntimeException failure) {
            registry.refuse(id, failure);
        } finally {
            if (!registry.isOpen(id)) {
                firstElectionTimeout.remove(id);
            }
        }
    }
}
