package io.flotilla.raftlog.raft.ratis;

import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.RaftHost;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import io.flotilla.raftlog.raft.ratis.store.GroupStore;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the Raft files of a member that cannot continue with them: it rejoins its group with empty hard state,
 * starts a new group after the loss of the quorum, or is retired. {@link RaftHost} documents the operations.
 *
 * <p>Threading: thread-safe; each operation holds its group's lock.
 */
final class MemberRepair {
    private static final Logger LOG = LoggerFactory.getLogger(MemberRepair.class);

    private final MemberRegistry registry;
    private final GroupStore store;

    MemberRepair(MemberRegistry registry, GroupStore store) {
        this.registry = registry;
        this.store = store;
    }

    ReplicatedGroup rejoin(GroupId id) throws IOException {
        ReentrantLock lock = registry.lockOf(id);
        lock.lock();
        try {
            RatisMember open = registry.get(id);
            if (open != null && open.leadership().role() != Leadership.Role.STOPPED) {
                if (store.isRejoining(id)) {
                    return open;
                }
                throw new IOException("group " + id + " is open and does not need to rejoin");
            }
            registry.stop(id, false);
            store.beginRejoin(id);
            registry.clearRefusal(id);
            try {
                return registry.open(id, registry.newState(id), List.of(), store::openRejoining);
            } catch (IOException | RuntimeException failure) {
                registry.refuse(
                        id, new DamagedMember("group " + id + " did not rejoin: " + failure.getMessage(), failure));
                throw failure;
            }
        } finally {
            lock.unlock();
        }
    }

    void rejoined(GroupId id) throws IOException {
        ReentrantLock lock = registry.lockOf(id);
        lock.lock();
        try {
            RatisMember member = registry.get(id);
            if (member == null || member.leadership().role() == Leadership.Role.STOPPED) {
                throw new IOException("group " + id + " is not open, so it has not rejoined");
            }
            store.endRejoin(id);
            LOG.info("member rejoined group={}", id);
        } finally {
            lock.unlock();
        }
    }

    /** @param self supplies this host's address, the new group's only peer */
    void inherit(GroupId lost, GroupId successor, long termMin, Supplier<Peer> self) throws IOException {
        ReentrantLock lock = registry.lockOf(successor);
        lock.lock();
        try {
            if (registry.isOpen(lost) || registry.isOpen(successor)) {
                throw new IOException("group " + successor + " cannot be recovered from group " + lost
                        + " while one of them is open");
            }
            store.inherit(lost, successor, self.get(), () -> registry.newState(successor), termMin);
            registry.clearRefusal(lost);
        } finally {
            lock.unlock();
        }
    }

    void retire(GroupId id) throws IOException {
        ReentrantLock lock = registry.lockOf(id);
        lock.lock();
        try {
            registry.stop(id, false);
            registry.clearRefusal(id);
            store.retire(id);
        } finally {
            lock.unlock();
        }
    }
}
