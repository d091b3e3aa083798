package io.flotilla.raftlog.raft.ratis.wal.model;

/** A change of one replica in the write-ahead log. */
sealed interface WalRecord {
    int replica();

    /** @param pointer whether the record has only a checksum, and the entry's bytes are in the segment */
    record Append(int replica, int index, int term, boolean pointer) implements WalRecord {}

    /** Removes the entries from {@code index} on. It includes the hard state, since only a new leader truncates. */
    record Truncation(int replica, int index, int term) implements WalRecord {}

    record HardState(int replica, int term) implements WalRecord {}
}
