package io.flotilla.raftlog.raft.ratis;

import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.RaftObserver;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.ReplicatedStateFactory;
import io.flotilla.raftlog.raft.ratis.election.FirstElectionTimeout;
import io.flotilla.raftlog.raft.ratis.read.ReadIndexBarrier;
import io.flotilla.raftlog.raft.ratis.store.GroupStore;
import io.flotilla.raftlog.raft.ratis.store.MemberStorage;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open members of a host, and the reasons why its other groups are closed. It opens and stops members.
 *
 * <p>Threading: thread-safe. After startup, callers change a group only while they hold {@link #lockOf its lock}.
 */
final class MemberRegistry {
    private static final Logger LOG = LoggerFactory.getLogger(MemberRegistry.class);

    private static final int LOCKS = 64;

    /** Opens a member's state machine and storage with one of the methods of {@link GroupStore}. */
    interface Opening {
        MemberStorage open(GroupId id, ReplicatedState state) throws IOException;
    }

    private final RaftSettings settings;
    private final ReplicatedStateFactory factory;
    private final GroupStore store;
    private final HostThreads threads;
    private final RatisServer server;
    private final InProcessRequests requests;
    private final FirstElectionTimeout firstElections;
    private final RaftObserver observer;
    private final List<ReentrantLock> locks =
            Stream.generate(ReentrantLock::new).limit(LOCKS).toList();
    private final Map<GroupId, RatisMember> members = new ConcurrentHashMap<>();
    private final Map<GroupId, IOException> refused = new ConcurrentHashMap<>();

    MemberRegistry(
            RaftSettings settings,
            ReplicatedStateFactory factory,
            GroupStore store,
            HostThreads threads,
            RatisServer server,
            InProcessRequests requests,
            FirstElectionTimeout firstElections,
            RaftObserver observer) {
        this.firstElections = firstElections;
        this.settings = settings;
        this.factory = factory;
        this.store = store;
        this.threads = threads;
        this.server = server;
        this.requests = requests;
        this.observer = observer;
    }

    /**
     * Returns the lock for changes to a group. The locks are striped, because stopping a group takes up to a second.
     */
    ReentrantLock lockOf(GroupId id) {
        return locks.get(Math.floorMod(id.hashCode(), locks.size()));
    }

    @Nullable
    RatisMember get(GroupId id) {
        return members.get(id);
    }

    boolean isOpen(GroupId id) {
        return members.containsKey(id);
    }

    /** Returns a live view of the open members. */
    Collection<RatisMember> members() {
        return members.values();
    }

    /** Creates the state machine of a group that the factory must know. */
    ReplicatedState newState(GroupId id) {
        return factory.stateOf(id).orElseThrow(() -> new IllegalArgumentException("no state is known for group " + id));
    }

    /**
     * Opens the state machine, then starts and registers the member. On a failure the state machine is closed.
     *
     * @param initialPeers the peers of a new group; empty for an existing one
     */
    RatisMember open(GroupId id, ReplicatedState state, List<Peer> initialPeers, Opening opening) throws IOException {
        RatisMember member;
        try {
            MemberStorage storage = opening.open(id, state);
            ReadIndexBarrier barrier = new ReadIndexBarrier(
                    id,
                    server.readIndexTracker(),
                    threads.timer(),
                    threads.work(),
                    settings.proposals().timeout());
            member = new RatisMember(
                    id, state, storage, initialPeers, settings, requests, barrier, threads, firstElections, observer);
            server.add(id, initialPeers, member.stateMachine(), !initialPeers.isEmpty(), requests);
        } catch (IOException | RuntimeException failure) {
            state.close();
            throw failure;
        }
        members.put(id, member);
        member.opened();
        return member;
    }

    /**
     * Stops and unregisters a group's member, if it has one.
     *
     * @param forGood whether its directory is about to be deleted
     */
    void stop(GroupId id, boolean forGood) throws IOException {
        RatisMember member = members.get(id);
        if (member != null) {
            member.lifecycle().stopping();
            server.remove(id, requests, settings.work().closeTimeout());
            member.lifecycle().logFailure().ifPresent(failure -> store.logFailed(id, failure));
            members.remove(id);
            member.ended(forGood);
            LOG.info("group {} group={}", forGood ? "removed" : "suspended", id);
        }
    }

    /** Records why a group stays closed. */
    void refuse(GroupId id, Exception failure) {
        refused.put(id, failure instanceof IOException io ? io : new IOException(failure));
        LOG.error("group stays closed group={}", id, failure);
    }

    Optional<IOException> refusal(GroupId id) {
        return Optional.ofNullable(refused.get(id));
    }

    int refusedCount() {
        return refused.size();
    }

    void clearRefusal(GroupId id) {
        refused.remove(id);
    }

    /** Allows another attempt to open a group, unless its Raft files are damaged. */
    void clearRefusalUnlessDamaged(GroupId id) {
        refused.computeIfPresent(id, (group, reason) -> reason instanceof DamagedMember ? reason : null);
    }

    /** @throws IOException if the group was refused, has an unfinished rejoin, or has files in the quarantine */
    void requireTrusted(GroupId id) throws IOException {
        IOException reason = refused.get(id);
        if (reason != null) {
            String message = "group " + id + " stays closed: " + reason.getMessage();
            throw reason instanceof DamagedMember
                    ? new DamagedMember(message, reason)
                    : new IOException(message, reason);
        }
        store.requireTrusted(id);
    }
}
