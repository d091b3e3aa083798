package io.flotilla.raftlog.raft.ratis;

import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.RaftHost;
import io.flotilla.raftlog.raft.RaftObserver;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.ReplicatedStateFactory;
import io.flotilla.raftlog.raft.ratis.election.FirstElectionTimeout;
import io.flotilla.raftlog.raft.ratis.net.Wire;
import io.flotilla.raftlog.raft.ratis.storage.GroupDirectories;
import io.flotilla.raftlog.raft.ratis.store.GroupStore;
import io.flotilla.raftlog.raft.ratis.transport.TransportType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this process's members of all its Raft groups on one Ratis server. The {@link MemberRegistry} holds the members,
 * {@link StartupRecovery} opens them at startup, and {@link MemberRepair} replaces damaged ones.
 *
 * <p>A group that cannot be opened stays closed until the process restarts or {@link #remove} is called. It does not
 * affect the other groups, and {@link #create} reports the reason.
 *
 * <p>Threading: thread-safe.
 */
public final class RatisHost implements RaftHost {
    private static final Logger LOG = LoggerFactory.getLogger(RatisHost.class);

    /** How often members are polled for due checkpoints and for changes that Ratis does not report. */
    private static final long TICK_MILLIS = 250;

    private final RaftSettings settings;
    private final PeerId self;
    private final ReplicatedStateFactory factory;
    private final HostThreads threads;
    private final RatisServer server;
    private final InProcessRequests requests;
    private final GroupStore store;
    private final FirstElectionTimeout firstElectionTimeout;
    private final RaftObserver observer;
    private final MemberRegistry registry;
    private final MemberRepair repair;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile boolean listening;

    private RatisHost(
            RaftSettings settings,
            PeerId self,
            ReplicatedStateFactory factory,
            GroupDirectories directories,
            HostThreads threads,
            RatisServer server,
            RaftObserver observer) {
        this.settings = settings;
        this.self = self;
        this.factory = factory;
        this.threads = threads;
        this.server = server;
        this.observer = observer;
        this.requests = new InProcessRequests(
                server.peerId(), threads, settings.proposals().timeout());
        this.firstElectionTimeout = new FirstElectionTimeout(settings.elections(), server::setFirstElectionTimeout);
        this.store = GroupStore.of(settings, self, directories, observer);
        LogFlushTimers.watch(self, settings.directory(), observer);
        this.registry =
                new MemberRegistry(settings, factory, store, threads, server, requests, firstElectionTimeout, observer);
        this.repair = new MemberRepair(registry, store);
    }

    /**
     * Creates a host that is not started yet. The caller owns it.
     *
     * @throws IOException if the directory cannot be used
     * @throws IllegalArgumentException if the settings could lose acknowledged entries
     */
    public static RatisHost open(RaftSettings settings, PeerId self, ReplicatedStateFactory factory)
            throws IOException {
        return open(settings, self, factory, RaftObserver.NONE);
    }

    /** Creates a host that reports its events to an observer. */
    public static RatisHost open(
            RaftSettings settings, PeerId self, ReplicatedStateFactory factory, RaftObserver observer)
            throws IOException {
        GroupDirectories directories = new GroupDirectories(settings.directory());
        HostThreads threads = new HostThreads(self, settings);
        return new RatisHost(
                settings,
                self,
                factory,
                directories,
                threads,
                RatisServer.open(settings, self, threads, observer),
                observer);
    }

    /** Creates a host that sends its messages over the caller's wire, for simulations. */
    public static RatisHost open(
            RaftSettings settings,
            PeerId self,
            ReplicatedStateFactory factory,
            Wire.Factory wires,
            RaftObserver observer)
            throws IOException {
        GroupDirectories directories = new GroupDirectories(settings.directory());
        HostThreads threads = new HostThreads(self, settings);
        return new RatisHost(
                settings,
                self,
                factory,
                directories,
                threads,
                RatisServer.open(settings, self, threads, wires),
                observer);
    }

    /** Returns the reasons that {@link RaftObserver#refused} can receive. */
    public static List<String> refusalReasons() {
        return TransportType.refusalReasons();
    }

    @Override
    public PeerId self() {
        return self;
    }

    /**
     * Returns this host's advertised address, with the port on which it actually listens.
     *
     * @throws IllegalStateException before {@link #start}
     */
    public Peer peer() {
        if (!listening) {
            throw new IllegalStateException("the port is known once the host has started");
        }
        return new Peer(self, settings.address().advertisedHost(), server.port());
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // ends with the timer
    public void start() throws IOException {
        server.start();
        listening = true;
        server.setElectionsPaused(true); // after a restart of all hosts, most would find no voter yet
        new StartupRecovery(registry, factory, store, firstElectionTimeout).run(threads.work());
        server.setElectionsPaused(false);
        BackgroundTask poll = new BackgroundTask("checking the members of the groups", this::tick);
        threads.timer().scheduleWithFixedDelay(poll, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
        LOG.info(
                "raft host started peer={} port={} groups={} refused={}",
                self,
                server.port(),
                registry.members().size(),
                registry.refusedCount());
    }

    private void tick() {
        threads.polls().poll();
        store.poll();
    }

    @Override
    public ReplicatedGroup create(GroupId id, List<Peer> peers) throws IOException {
        if (peers.stream().noneMatch(peer -> peer.id().equals(self))) {
            throw new IllegalArgumentException(
                    "group " + id + " does not include " + self + " among its peers " + peers);
        }
        ReentrantLock lock = registry.lockOf(id);
        lock.lock();
        try {
            RatisMember open = registry.get(id);
            if (open != null) {
                return open;
            }
            registry.requireTrusted(id);
            if (store.exists(id)) {
                throw new IOException("group " + id + " has files in " + store.placeOf(id)
                        + " that were not there at start or could not be removed; stop the broker,"
                        + " inspect them and remove them");
            }
            ReplicatedState state = registry.newState(id);

            try {
                return registry.open(id, state, peers, (group, opening) -> store.openNew(group, opening, peers));
            } catch (IOException | RuntimeException failure) {
                // The member never ran, so no hard state is lost, and the next attempt starts clean.
                store.delete(id);
                throw failure;
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Optional<IOException> refusal(GroupId id) {
        return registry.refusal(id);
    }

    @Override
    public long logStart(GroupId id) throws IOException {
        return store.logStart(id);
    }

    @Override
    public long logEnd(GroupId id) {
        return store.logEnd(id);
    }

    @Override
    public Optional<ByteBuffer> configuration(GroupId id) {
        return store.configuration(id);
    }

    @Override
    public void adoptConfiguration(GroupId id, ByteBuffer configuration, long snapshotIndex) throws IOException {
        store.adoptConfiguration(id, configuration, snapshotIndex);
    }

    @Override
    public Optional<ReplicatedGroup> group(GroupId id) {
        return Optional.ofNullable(registry.get(id));
    }

    @Override
    public void announceRemoval(GroupId id) throws IOException {
        ReentrantLock lock = registry.lockOf(id);
        lock.lock();
        try {
            store.announceRemoval(id);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void remove(GroupId id) throws IOException {
        ReentrantLock lock = registry.lockOf(id);
        lock.lock();
        try {
            registry.stop(id, true);
            registry.clearRefusal(id);
            store.delete(id);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void suspend(GroupId id) throws IOException {
        ReentrantLock lock = registry.lockOf(id);
        lock.lock();
        try {
            registry.stop(id, false);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public ReplicatedGroup resume(GroupId id) throws IOException {
        ReentrantLock lock = registry.lockOf(id);
        lock.lock();
        try {
            RatisMember open = registry.get(id);
            if (open != null) {
                return open;
            }
            registry.clearRefusalUnlessDamaged(id);
            registry.requireTrusted(id);
            if (!store.exists(id)) {
                throw new IOException("group " + id + " has no files in " + store.placeOf(id) + " to resume from");
            }
            return registry.open(id, registry.newState(id), List.of(), store::openExisting);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public ReplicatedGroup rejoin(GroupId id) throws IOException {
        return repair.rejoin(id);
    }

    @Override
    public void rejoined(GroupId id) throws IOException {
        repair.rejoined(id);
    }

    @Override
    public void inherit(GroupId lost, GroupId successor, long termMin) throws IOException {
        repair.inherit(lost, successor, termMin, this::peer);
    }

    @Override
    public void retire(GroupId id) throws IOException {
        repair.retire(id);
    }

    @Override
    public void verifyLog(GroupId id) throws IOException {
        RatisMember member = registry.get(id);
        if (member != null) {
            member.verifyLog();
        }
    }

    @Override
    public void close() throws IOException {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        registry.members().forEach(member -> member.lifecycle().stopping());
        IOException failed = null;
        try (store) {
            server.close(settings.work().closeTimeout());
        } catch (IOException failure) {
            failed = failure;
        }
        requests.close();
        threads.close();
        LogFlushTimers.forget(self, settings.directory(), observer);
        registry.members().forEach(member -> member.ended(false));
        for (RatisMember member : registry.members()) {
            Optional<IOException> failure = member.lifecycle().closeFailure();
            if (failure.isPresent() && failed == null) {
                failed = failure.get();
            }
        }
        if (failed != null) {
            throw failed;
        }
        LOG.info("raft host closed peer={}", self);
    }
}
