package io.flotilla.raftlog.raft.ratis.wal.model;

import java.util.List;

/** The content of one block of the disk. */
sealed interface Block {
    enum Blank implements Block {
        /** Zeros, or beyond the end of its file. */
        EMPTY,
        /** A manifest of which only some sectors were written. */
        TORN
    }

    /** The bytes of an entry in its segment. */
    record Batch(int term) implements Block {}

    /** One block of a round. It has the whole round, because the round's checksums tell blocks of other rounds apart. */
    record RoundPart(Round round) implements Block {}

    /**
     * @param firstFile the oldest file of the write-ahead log that is in use, counted from the first use of the log
     * @param end the position after the last round that it includes
     */
    record Manifest(int firstFile, int end, List<ReplicaIndex> replicas) implements Block {}
}
