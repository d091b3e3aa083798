package io.flotilla.raftlog.raft.ratis;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.ReplicatedStateFactory;
import io.flotilla.raftlog.raft.ratis.election.FirstElectionTimeout;
import io.flotilla.raftlog.raft.ratis.storage.GroupDirectories;
import io.flotilla.raftlog.raft.ratis.storage.RejoinMarker;
import io.flotilla.raftlog.raft.ratis.storage.RemovalMarker;
import io.flotilla.raftlog.raft.ratis.storage.StartupCheck;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the groups in a host's directory at startup, after finishing the work that a crash interrupted. A group that
 * fails to open is recorded as refused and does not affect the others.
 *
 * <p>Threading: groups open in parallel on the host's workers.
 */
final class StartupRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(StartupRecovery.class);

    private final MemberRegistry registry;
    private final ReplicatedStateFactory factory;
    private final GroupDirectories directories;
    private final HostLog log;
    private final StartupCheck startupCheck;
    private final FirstElectionTimeout firstElectionTimeout;

    StartupRecovery(
            MemberRegistry registry,
            ReplicatedStateFactory factory,
            GroupDirectories directories,
            HostLog log,
            StartupCheck startupCheck,
            FirstElectionTimeout firstElectionTimeout) {
        this.registry = registry;
        this.factory = factory;
        this.directories = directories;
        this.log = log;
        this.startupCheck = startupCheck;
        this.firstElectionTimeout = firstElectionTimeout;
    }

    /** Returns when every group is open, refused, deleted or quarantined. */
    void run(Executor workers) throws IOException {
        directories.finishDeletions();
        log.recover();
        List<GroupId> found = directories.groups();
        firstElectionTimeout.opening(found.size());
        List<CompletableFuture<Void>> openings = new ArrayList<>();
        for (GroupId id : found) {
            openings.add(CompletableFuture.runAsync(() -> recover(id), workers));
        }
        openings.forEach(CompletableFuture::join);
    }

    private void recover(GroupId id) {
        try {
            if (!RejoinMarker.exists(directories.of(id)) && directories.isUnfinished(id)) {
                LOG.warn("deleted the folder of a group that was never finished group={}", id);
                directories.delete(id);
                return;
            }
            Optional<ReplicatedState> state = factory.stateOf(id);
            if (state.isEmpty()) {
                discardUnknown(id);
                return;
            }
            registry.open(id, state.get(), List.of(), startupCheck::openExisting);
        } catch (IOException | RuntimeException failure) {
            registry.refuse(id, failure);
        } finally {
            firstElectionTimeout.opened(registry.isOpen(id));
        }
    }

    private void discardUnknown(GroupId id) throws IOException {
        if (RemovalMarker.exists(directories.of(id))) {
            directories.delete(id);
            LOG.info("finished the removal of a group that the end of the process had interrupted group={}", id);
        } else {
            LOG.error("unknown group, its Raft files went to {} group={}", directories.quarantine(id), id);
        }
    }
}
