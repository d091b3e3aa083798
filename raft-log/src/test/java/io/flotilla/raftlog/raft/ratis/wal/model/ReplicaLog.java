package io.flotilla.raftlog.raft.ratis.wal.model;

import java.util.List;

/**
 * A replica's persistent state as Raft sees it.
 *
 * @param term stands for the whole hard state
 * @param entries the term of each entry
 */
record ReplicaLog(int term, List<Integer> entries) {
    static final ReplicaLog EMPTY = new ReplicaLog(1, List.of());
}
