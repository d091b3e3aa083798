package io.flotilla.suite.sim;

import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.LogSharing;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.simulation.network.Faults;
import io.flotilla.simulation.network.Router;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * The nodes of one simulation and the network between them.
 *
 * <p>Threading: only the thread that runs the plan modifies it; any thread may read it.
 */
final class SimCluster implements AutoCloseable {
    /** Many of the producers' batches are this large. */
    private static final int SIDELOADED_BYTES_MIN = 1_000;

    private final Router router;
    private final SimHooks hooks;
    private final List<SimNode> nodes;
    private final Set<Integer> rejoining = ConcurrentHashMap.newKeySet();
    private final LogSharing sharing;
    private final Set<Direction> cuts = ConcurrentHashMap.newKeySet();

    private record Direction(int from, int to) {}

    private SimCluster(SimPlan plan, Path directory, SimHooks hooks) {
        this.router = new Router(plan.seed());
        this.hooks = hooks;
        this.sharing =
                plan.seed() % 4 == 0 ? LogSharing.NONE : LogSharing.ofAll(1).sideloadingFrom(SIDELOADED_BYTES_MIN);
        this.nodes = IntStream.rangeClosed(1, plan.nodes())
                .mapToObj(number -> new SimNode(number, directory, this))
                .toList();
    }

    /** Returns the nodes' kind of Raft log, which depends on the seed. A write-ahead log has the minimum size. */
    LogSharing sharing() {
        return sharing;
    }

    /** Starts all nodes in an empty directory and creates the partition. */
    static SimCluster start(SimPlan plan, Path directory, SimHooks hooks) throws IOException {
        SimCluster cluster = new SimCluster(plan, directory, hooks);
        try {
            for (SimNode node : cluster.nodes) {
                node.start();
            }
            List<Peer> founders = cluster.nodes.stream().map(SimNode::peer).toList();
            for (SimNode node : cluster.nodes) {
                node.create(founders);
            }
            return cluster;
        } catch (Throwable failure) {
            cluster.close();
            throw failure;
        }
    }

    Router router() {
        return router;
    }

    SimHooks hooks() {
        return hooks;
    }

    List<SimNode> nodes() {
        return nodes;
    }

    SimNode node(int number) {
        return nodes.get(number - 1);
    }

    /** Returns the nodes that believe they are the leader, highest term first. */
    List<SimNode> leaders() {
        return nodes.stream()
                .filter(node -> leadership(node).isLeader())
                .sorted(Comparator.comparingLong(
                                (SimNode node) -> leadership(node).term())
                        .reversed())
                .toList();
    }

    Optional<SimNode> readyLeader() {
        return leaders().stream().filter(node -> leadership(node).ready()).findFirst();
    }

    static Leadership leadership(SimNode node) {
        return node.replica().map(Partition::leadership).orElse(Leadership.UNKNOWN);
    }

    void set(int from, int to, Faults faults) {
        Direction direction = new Direction(from, to);
        if (faults.cut()) {
            cuts.add(direction);
        } else {
            cuts.remove(direction);
        }
        router.set(node(from).peerId(), node(to).peerId(), faults);
    }

    /** Sets the faults on the outgoing or incoming links of a node, or both. */
    void setAround(int number, boolean out, boolean in, Faults faults) {
        for (SimNode other : nodes) {
            if (other.number() != number && out) {
                set(number, other.number(), faults);
            }
            if (other.number() != number && in) {
                set(other.number(), number, faults);
            }
        }
    }

    void setAll(Faults faults) {
        nodes.forEach(node -> setAround(node.number(), true, false, faults));
    }

    /** Returns whether the link between two nodes is cut in either direction. */
    boolean isCut(int one, int other) {
        return cuts.contains(new Direction(one, other)) || cuts.contains(new Direction(other, one));
    }

    void reset(int number) {
        for (SimNode other : nodes) {
            if (other.number() != number) {
                router.reset(node(number).peerId(), other.peerId());
            }
        }
    }

    /** Starts the nodes that are not running. */
    void startAll() throws IOException {
        for (SimNode node : nodes) {
            if (!node.isRunning()) {
                node.start();
            }
        }
    }

    /** Stops several nodes in parallel, because each waits up to a second for its Raft log. */
    static void end(List<SimNode> ending, boolean killed) {
        List<Thread> threads = new ArrayList<>();
        for (SimNode node : ending) {
            Thread thread = new Thread(() -> node.end(killed), "sim-end-" + node.number());
            thread.start();
            threads.add(thread);
        }
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Wipes a node's disk and makes it rejoin. Does nothing and returns false while another node is still rejoining.
     */
    boolean wipe(SimNode node) throws IOException {
        if (!rejoining.isEmpty()) {
            return false;
        }
        rejoining.add(node.number());
        node.end(true);
        setAround(node.number(), true, true, Faults.NONE); // faults are keyed by the peer id, which changes
        node.wipe();
        node.start();
        node.join();
        return true;
    }

    void rejoined(int number) {
        rejoining.remove(number);
    }

    /** Returns whether every wiped node is a voter again. */
    boolean allRejoined() {
        return rejoining.isEmpty();
    }

    void repairAll() {
        nodes.forEach(SimNode::repair);
    }

    @Override
    public void close() {
        try {
            end(nodes, false);
        } finally {
            router.close();
        }
    }
}
