package io.flotilla.simulation.storage;

import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.simulation.disk.SyncRule;

/**
 * The environment in which the storage runs. Tests substitute faulty ones to verify that the simulation detects them.
 */
public interface Machine {
    Machine HONEST = new Machine() {};

    /** Returns the rule for the disk's syncs. */
    default SyncRule syncRule() {
        return SyncRule.HONEST;
    }

    /** Returns the index that the storage uses. */
    default LogIndex indexSeen(SimulatedIndex index) {
        return index;
    }

    /** Returns the index of the first Raft entry that is replayed after a recovery. */
    default long replayFrom(LogPosition recovered) {
        return recovered.index() + 1;
    }
}
