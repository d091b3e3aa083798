package io.flotilla.simulation.raft;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogSharing;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.ratis.RatisHost;
import io.flotilla.simulation.network.Router;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.ratis.server.RaftServerConfigKeys;

/**
 * Three Raft hosts on a {@link Network}, with any number of groups. Nodes are counted from 1. Closing the cluster fails
 * if a group has violated Raft's safety properties.
 *
 * <p>Threading: thread-safe.
 */
public final class SimulatedCluster implements AutoCloseable {
    public static final List<Integer> NODES = List.of(1, 2, 3);

    /** The longest wait for anything that has to happen. */
    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int KIB = 1024;
    private static final Duration TIMEOUT_MIN = Duration.ofMillis(150);
    private static final Duration TIMEOUT_MAX = Duration.ofMillis(300);

    /** The files are small and none is kept for a lagging follower, which therefore soon needs a snapshot. */
    static final RaftSettings.Log LOG = new RaftSettings.Log(8 * KIB, 64 * KIB, 0);

    private static final RaftSettings.Proposals PROPOSALS =
            new RaftSettings.Proposals(256, KIB * KIB, Duration.ofSeconds(2));

    private static final Map<String, String> RATIS_PROPERTIES = Map.of(
            RaftServerConfigKeys.Rpc.REQUEST_TIMEOUT_KEY,
            TIMEOUT_MAX.toMillis() + "ms",
            RaftServerConfigKeys.STAGING_TIMEOUT_KEY,
            TIMEOUT_MAX.toMillis() * 5 + "ms");

    private final Path directory;
    private final Network network;
    private final IntPredicate usesWal;
    private final UnaryOperator<RaftSettings> adjust;
    private final Map<Integer, RatisHost> hosts = new ConcurrentHashMap<>();
    private final Map<GroupId, SimulatedGroup> groups = new ConcurrentHashMap<>();

    /**
     * Creates a cluster whose nodes are stopped. It owns the network.
     *
     * @param usesWal the nodes with a write-ahead log, of the minimum size; the others have a log for each group
     */
    public SimulatedCluster(Path directory, Network network, IntPredicate usesWal, UnaryOperator<RaftSettings> adjust) {
        this.directory = directory;
        this.network = network;
        this.usesWal = usesWal;
        this.adjust = adjust;
    }

    /** Creates a cluster with both kinds of log over a {@link Router}, on which each group can have its own faults. */
    static SimulatedCluster inMemory(long seed, Path directory) {
        return inMemory(seed, directory, node -> (seed + node) % 2 != 0);
    }

    static SimulatedCluster inMemory(long seed, Path directory, IntPredicate usesWal) {
        Network network = new MemoryNetwork(new Router(seed), RATIS_PROPERTIES);
        var elections = new RaftSettings.Elections(TIMEOUT_MIN, TIMEOUT_MAX, TIMEOUT_MIN, TIMEOUT_MAX);
        UnaryOperator<RaftSettings> small =
                settings -> settings.withElections(elections).withLog(LOG).withProposals(PROPOSALS);
        return new SimulatedCluster(directory, network, usesWal, small);
    }

    public static List<Integer> others(int node) {
        return NODES.stream().filter(other -> other != node).toList();
    }

    /** Starts stopped nodes from their directories. */
    public void start(int... nodes) {
        inParallel(nodes, node -> {
            RaftSettings settings = adjust.apply(RaftSettings.in(directory.resolve("node-" + node)));
            if (usesWal.test(node)) {
                settings = settings.withLog(settings.log().withSharing(LogSharing.ofAll(1)));
            }
            hosts.put(node, network.start(node, settings, id -> stateOf(node, id)));
        });
    }

    private Optional<ReplicatedState> stateOf(int node, GroupId id) {
        return Optional.ofNullable(groups.get(id)).map(group -> group.newState(node));
    }

    public void stop(int... nodes) {
        inParallel(nodes, node -> host(node).close());
    }

    private interface Action {
        void run(int node) throws IOException;
    }

    /** Saves time, since each host waits up to a second for Ratis's log. */
    private static void inParallel(int[] nodes, Action action) {
        List<CompletableFuture<Void>> running = IntStream.of(nodes)
                .mapToObj(node -> CompletableFuture.runAsync(
                        () -> {
                            try {
                                action.run(node);
                            } catch (IOException failure) {
                                throw new UncheckedIOException(failure);
                            }
                        },
                        task -> new Thread(task, "node-" + node).start()))
                .toList();
        running.forEach(CompletableFuture::join);
    }

    /** Creates a group on all nodes. */
    SimulatedGroup create(GroupId id) throws IOException {
        SimulatedGroup group = new SimulatedGroup(id, this);
        groups.put(id, group);
        for (int node : NODES) {
            host(node).create(id, peers());
        }
        return group;
    }

    /** Removes a group and its files. */
    void remove(GroupId id) throws IOException {
        for (int node : NODES) {
            host(node).remove(id);
        }
        groups.remove(id);
    }

    public RatisHost host(int node) {
        return Objects.requireNonNull(hosts.get(node));
    }

    public Peer peer(int node) {
        return network.peer(node);
    }

    public List<Peer> peers() {
        return NODES.stream().map(this::peer).toList();
    }

    /** Returns the router of a cluster on a {@link MemoryNetwork}. */
    Router router() {
        return ((MemoryNetwork) network).router();
    }

    /** Cuts the link between two nodes, in both directions. */
    public void cutLink(int one, int other) {
        network.cut(one, other);
        network.cut(other, one);
    }

    public void healLink(int one, int other) {
        network.heal(one, other);
        network.heal(other, one);
    }

    /** Nothing that a node sends reaches another. */
    public void mute(int node) {
        others(node).forEach(other -> network.cut(node, other));
    }

    /** Breaks all connections. */
    public void resetAll() {
        for (int one = 1; one < NODES.size(); one++) {
            for (int other = one + 1; other <= NODES.size(); other++) {
                network.reset(one, other);
            }
        }
    }

    /** Cuts a node off from all others, in both directions. */
    public void isolate(int node) {
        others(node).forEach(other -> cutLink(node, other));
    }

    public void heal(int node) {
        others(node).forEach(other -> healLink(node, other));
    }

    @Override
    public void close() throws IOException {
        try (network) {
            NODES.forEach(this::heal);
            stop(hosts.keySet().stream().mapToInt(Integer::intValue).toArray());
        }
        groups.values().forEach(group -> group.safety().check());
    }
}
