package io.flotilla.simulation.network;

import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.RaftObserver;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ReplicatedStateFactory;
import io.flotilla.raftlog.raft.ratis.RatisHost;
import io.flotilla.raftlog.raft.ratis.liveness.HostHeartbeat;
import io.flotilla.raftlog.raft.ratis.net.Message;
import io.flotilla.raftlog.raft.ratis.net.MessageType;
import io.flotilla.raftlog.raft.ratis.net.Wire;
import io.flotilla.simulation.network.Faults.Delivery;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/**
 * An in-memory network between the Raft servers of one process. It delivers messages immediately and in order, unless a
 * route has {@link Faults}; the seed then decides what happens to the route's n-th message. A heartbeat that covers
 * many groups is split, so that each group can have its own faults.
 *
 * <p>Threading: thread-safe. One dedicated thread delivers all messages.
 */
public final class Router implements AutoCloseable {
    /** The limit on messages in flight over all routes. Sends beyond it are rejected. */
    private static final int ON_THEIR_WAY_MAX = 100_000;

    private final long seed;
    private final Set<PeerId> historyConflicts = ConcurrentHashMap.newKeySet();
    private final ScheduledThreadPoolExecutor delivery = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(task, "router");
        thread.setDaemon(true);
        return thread;
    });
    private final Map<RaftPeerId, MemoryWire> wires = new ConcurrentHashMap<>();
    private final Map<Route, Faults> faults = new ConcurrentHashMap<>();
    private final Map<Route, RouteState> paths = new ConcurrentHashMap<>();
    private final AtomicLong delivered = new AtomicLong();
    private final AtomicLong lost = new AtomicLong();
    private final AtomicLong sentByGroups = new AtomicLong();
    private volatile long lostUpTo;

    public Router(long seed) {
        this.seed = seed;
        delivery.setRemoveOnCancelPolicy(true);
        delivery.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /**
     * Opens a host on this network, like {@link RatisHost#open(RaftSettings, PeerId, ReplicatedStateFactory)}. Nothing
     * listens at its address.
     */
    public RatisHost open(RaftSettings settings, PeerId self, ReplicatedStateFactory states) throws IOException {
        return RatisHost.open(settings, self, states, this::wire, new RaftObserver() {
            @Override
            public void historyConflict() {
                historyConflicts.add(self);
            }
        });
    }

    /** Returns the hosts with a member that has stopped because of a conflict with its leader's history. */
    public Set<PeerId> historyConflicts() {
        return Set.copyOf(historyConflicts);
    }

    /** Creates one server's connection to this network. The server owns it. */
    public Wire wire(RaftPeerId self) {
        return new MemoryWire(self, this);
    }

    /** Sets the faults of a route. A group's own faults override those for all groups. */
    public void set(Route path, Faults wanted) {
        if (wanted.equals(Faults.NONE)) {
            faults.remove(path);
        } else {
            faults.put(path, wanted);
        }
    }

    /** Sets the faults for all messages in one direction between two hosts. */
    public void set(PeerId from, PeerId to, Faults wanted) {
        set(Route.ofAll(RaftPeerId.valueOf(from.value()), RaftPeerId.valueOf(to.value())), wanted);
    }

    /** Resets the connections between two servers. They reconnect immediately. */
    public void reset(RaftPeerId one, RaftPeerId other) {
        MemoryWire first = wires.get(one);
        MemoryWire second = wires.get(other);
        if (first != null && second != null) {
            first.lost(other);
            second.lost(one);
            first.connected(other);
            second.connected(one);
        }
    }

    /** Resets the connections between two hosts. */
    public void reset(PeerId one, PeerId other) {
        reset(RaftPeerId.valueOf(one.value()), RaftPeerId.valueOf(other.value()));
    }

    public long delivered() {
        return delivered.get();
    }

    /** Counts the messages that were dropped, or sent to a server that was gone or did not accept them. */
    public long lost() {
        return lost.get();
    }

    /** Counts the messages that were sent, except for the heartbeats between hosts. */
    public long sentByGroups() {
        return sentByGroups.get();
    }

    /** Loses the next messages that {@link #sentByGroups} counts. Unlike with {@link Faults}, the hosts notice nothing. */
    public void loseNextOfGroups(int count) {
        lostUpTo = sentByGroups.get() + count;
    }

    boolean isUp(RaftPeerId server) {
        return wires.containsKey(server);
    }

    void started(MemoryWire wire) {
        wires.put(wire.self(), wire);
        for (MemoryWire other : wires.values()) {
            if (other != wire) {
                other.connected(wire.self());
                wire.connected(other.self());
            }
        }
    }

    void closed(MemoryWire wire) {
        if (wires.remove(wire.self(), wire)) {
            wires.values().forEach(other -> other.lost(wire.self()));
        }
    }

    boolean send(RaftPeerId from, RaftPeerId to, Message message) {
        if (!isUp(to) || delivery.getQueue().size() >= ON_THEIR_WAY_MAX) {
            return false;
        }
        if (message.kind() != MessageType.HOST_HEARTBEAT && message.kind() != MessageType.HOST_HEARTBEAT_REPLY) {
            if (sentByGroups.incrementAndGet() <= lostUpTo) {
                lost.incrementAndGet();
                return true;
            }
        }
        if (faults.isEmpty()) {
            // It still queues after any messages that an earlier fault has delayed on this route.
            pathOf(new Route(from, to, message.group())).deliver(from, to, message, Delivery.ARRIVES);
            return true;
        }
        if (!message.kind().isMultiGroup()) {
            Route path = new Route(from, to, message.group());
            pathOf(path)
                    .deliver(
                            from,
                            to,
                            rejectingFaultyGroups(from, to, message),
                            pathOf(path).next(faultsOf(path)));
            return true;
        }
        List<MessageLite> together = new ArrayList<>();
        for (MessageLite part : message.parts()) {
            Route path = new Route(from, to, MessageGroups.groupOf(message, part));
            Faults wanted = faultsOf(path);
            if (wanted.equals(Faults.NONE)) {
                together.add(part);
            } else {
                Message alone = Message.multiGroup(message.kind(), message.call(), List.of(part));
                pathOf(path).deliver(from, to, alone, pathOf(path).next(wanted));
            }
        }
        if (!together.isEmpty()) {
            Message rest = Message.multiGroup(message.kind(), message.call(), together);
            pathOf(new Route(from, to, Message.MULTI_GROUP)).deliver(from, to, rest, Delivery.ARRIVES);
        }
        return true;
    }

    /** A heartbeat between hosts must not stand for a group with faults of its own, so its response rejects those. */
    private Message rejectingFaultyGroups(RaftPeerId from, RaftPeerId to, Message message) {
        if (message.kind() != MessageType.HOST_HEARTBEAT_REPLY) {
            return message;
        }
        HostHeartbeat.Reply reply = HostHeartbeat.Reply.decode((BytesValue) message.part());
        Set<UUID> rejected = new HashSet<>(reply.rejected());
        faults.keySet().stream()
                .filter(route -> Set.of(from, to).containsAll(List.of(route.from(), route.to())))
                .forEach(route -> rejected.add(route.group()));
        return Message.ofHost(message.kind(), new HostHeartbeat.Reply(reply.version(), rejected).encode());
    }

    private Faults faultsOf(Route path) {
        Faults ofGroup = faults.get(path);
        return ofGroup != null ? ofGroup : faults.getOrDefault(path.toAll(), Faults.NONE);
    }

    private RouteState pathOf(Route path) {
        return paths.computeIfAbsent(path, RouteState::new);
    }

    /** A route's message count, and the delivery time of its last ordered message. */
    private final class RouteState {
        private final long pathSeed;
        private final AtomicLong count = new AtomicLong();
        private long newestNanos = System.nanoTime();

        RouteState(Route path) {
            pathSeed = path.seed(seed);
        }

        Delivery next(Faults wanted) {
            return wanted.equals(Faults.NONE)
                    ? Delivery.ARRIVES
                    : wanted.draw(new SplittableRandom(pathSeed + count.incrementAndGet()));
        }

        synchronized void deliver(RaftPeerId from, RaftPeerId to, Message message, Delivery decision) {
            if (decision.dropped()) {
                lost.incrementAndGet();
                return;
            }
            long delayNanos = TimeUnit.MILLISECONDS.toNanos(decision.delayMillis());
            if (decision.ordered()) {
                delayNanos = Math.max(delayNanos, newestNanos - System.nanoTime());
            }
            schedule(from, to, message, delayNanos);
            if (decision.ordered()) {
                // Read the clock after scheduling, so that the next message on this route is not due earlier.
                newestNanos = System.nanoTime() + delayNanos;
            }
            if (decision.secondDelayMillis() >= 0) {
                schedule(from, to, message, TimeUnit.MILLISECONDS.toNanos(decision.secondDelayMillis()));
            }
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failed delivery is a lost message, as on any network
    private void schedule(RaftPeerId from, RaftPeerId to, Message message, long delayNanos) {
        try {
            delivery.schedule(() -> arrive(from, to, message), delayNanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) {
            lost.incrementAndGet();
        }
    }

    private void arrive(RaftPeerId from, RaftPeerId to, Message message) {
        MemoryWire wire = wires.get(to);
        if (wire != null && wire.take(from, message)) {
            delivered.incrementAndGet();
        } else {
            lost.incrementAndGet();
        }
    }

    @Override
    public void close() {
        delivery.shutdownNow();
    }
}
