package io.flotilla.suite.sim;

import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.raft.ReplicatedState;

/** Lets a test inject bugs between the parts of a simulation, to verify that they are detected. */
public interface SimHooks {
    /** Injects no bugs. */
    SimHooks NONE = new SimHooks() {};

    /** Wraps the state machine that a node's Raft member uses. */
    default ReplicatedState state(int node, ReplicatedState real) {
        return real;
    }

    /** Wraps the replica that producers and readers use. */
    default Partition partition(int node, Partition real) {
        return real;
    }
}
