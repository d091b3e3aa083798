package io.flotilla.raftlog.raft.ratis;

import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.RaftObserver;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.ReplicatedStateFactory;
import io.flotilla.raftlog.raft.ratis.read.ReadIndexBarrier;
import io.flotilla.raftlog.raft.ratis.storage.GroupDirectories;
import io.flotilla.raftlog.raft.ratis.storage.RejoinMarker;
import io.flotilla.raftlog.raft.ratis.storage.RemovalMarker;
import io.flotilla.raftlog.raft.ratis.storage.StartupCheck;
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

    /** Opens a member's state machine with one of the methods of {@link StartupCheck}. */
    interface Opening {
        StartupCheck.Start open(GroupId id, ReplicatedState state) throws IOException;
    }

    private final RaftSettings settings;
    private final ReplicatedStateFactory factory;
    private final GroupDirectories directories;
    private final HostThreads threads;
    private final RatisServer server;
    private final InProcessRequests requests;
    private final StartupCheck startupCheck;
    private final HostLog log;
    private final RaftObserver observer;
    private final List<ReentrantLock> locks =
            Stream.generate(ReentrantLock::new).limit(LOCKS).toList();
    private final Map<GroupId, RatisMember> members = new ConcurrentHashMap<>();
    private final Map<GroupId, IOException> refused = new ConcurrentHashMap<>();

    MemberRegistry(
            RaftSettings settings,
            ReplicatedStateFactory factory,
            GroupDirectories directories,
            HostThreads threads,
            RatisServer server,
            InProcessRequests requests,
            StartupCheck startupCheck,
            HostLog log,
            RaftObserver observer) {
        this.settings = settings;
        this.factory = factory;
        this.directories = directories;
        this.threads = threads;
        this.server = server;
        this.requests = requests;
        this.startupCheck = startupCheck;
        this.log = log;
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
            log.settle(id);
            RemovalMarker.delete(directories.of(id));
            StartupCheck.Start start = opening.open(id, state);
            ReadIndexBarrier barrier = new ReadIndexBarrier(
                    id,
                    server.readIndexTracker(),
                    threads.timer(),
                    threads.work(),
                    settings.proposals().timeout());
            member = new RatisMember(
                    id,
                    state,
                    start,
                    initialPeers,
                    settings,
                    requests,
                    barrier,
                    threads,
                    log,
                    directories.of(id),
                    observer);
            server.add(id, initialPeers, member.stateMachine(), !initialPeers.isEmpty(), requests);
        } catch (IOException | RuntimeException failure) {
            state.close();
            throw failure;
        }
        members.put(id, member);
        member.leadershipMayHaveChanged();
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
            member.lifecycle().logFailure().ifPresent(failure -> startupCheck.logFailed(id, failure));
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
        RejoinMarker.refuseUnfinished(id, directories.of(id));
        if (directories.isQuarantined(id)) {
            throw new DamagedMember(
                    "group " + id + " has files in " + directories.directory().resolve("quarantine")
                            + "; a member that starts anew beside them could vote against what it once acknowledged."
                            + " Use another group, or delete them if it never had acknowledged anything");
        }
    }
}
