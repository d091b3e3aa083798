package io.flotilla.simulation.raft;

import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ReplicatedStateFactory;
import io.flotilla.raftlog.raft.ratis.RatisHost;
import java.io.Closeable;
import java.io.IOException;
import org.apache.ratis.protocol.RaftPeerId;

/** The network between the hosts of a cluster under test. Nodes are counted from 1. */
public interface Network extends Closeable {
    /** The directory id in every node's peer id, by which a proxy finds the ids among other bytes. */
    String DIRECTORY = "simulated";

    /** Opens and starts a node's host. A restarted node keeps its address. */
    RatisHost start(int node, RaftSettings settings, ReplicatedStateFactory states) throws IOException;

    /** A node as the others reach it; known once it was started. */
    Peer peer(int node);

    /** Silently stops all traffic in one direction. */
    void cut(int from, int to);

    void heal(int from, int to);

    /** Breaks the connections between two nodes, which may connect again at once. */
    void reset(int one, int other);

    static PeerId peerId(int node) {
        return PeerId.of(node, DIRECTORY);
    }

    static RaftPeerId raftId(int node) {
        return RaftPeerId.valueOf(peerId(node).value());
    }
}
