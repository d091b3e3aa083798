package io.flotilla.raftlog.raft.ratis.wal.model;

import java.util.List;

/** What must hold in every state. */
final class Invariants {
    private Invariants() {}

    /** @throws Violation if something does not */
    static void check(State state) {
        if (state.isDown()) {
            return;
        }
        if (state.isRecovering()) {
            checkRecoveredLogs(state);
        } else {
            for (int replica = 0; replica < state.scope.replicas(); replica++) {
                checkSegment(state, replica);
            }
        }
        // Otherwise entries that cannot commit could fill the write-ahead log, and leave no space for an election.
        if (state.uncommittedEntries() > Scope.UNCOMMITTED_MAX) {
            throw new Violation(state.uncommittedEntries() + " entries are not known to be committed");
        }
    }

    private static void checkRecoveredLogs(State state) {
        if (!state.requested.equals(state.acknowledged) && !state.requested.equals(state.inFlight)) {
            throw new Violation("recovered " + state.requested + " instead of " + state.acknowledged);
        }
        for (int replica = 0; replica < state.scope.replicas(); replica++) {
            if (state.commits.get(replica) > state.committed.get(replica)) {
                throw new Violation("replica " + replica + " would serve an entry that is not committed");
            }
        }
    }

    /** Consumers read the committed entries from the segment, and followers the sideloaded ones too. */
    private static void checkSegment(State state, int replica) {
        List<Integer> entries = state.requested.get(replica).entries();
        int end = state.isTruncating(replica) ? entries.size() : state.scope.requests();
        for (int index = state.logStart(replica); index < end; index++) {
            if (index < entries.size() && index >= state.commits.get(replica) && !isPointer(state, replica, index)) {
                continue;
            }
            Block expected = index < entries.size() ? new Block.Batch(entries.get(index)) : Block.Blank.EMPTY;
            Block found = state.disk.read(state.scope.segmentAddress(replica, index));
            if (!found.equals(expected)) {
                throw new Violation(
                        "segment " + replica + " has " + found + " at " + index + " instead of " + expected);
            }
        }
    }

    private static boolean isPointer(State state, int replica, int index) {
        List<ReplicaIndex.Slot> slots = state.indexes.get(replica).slots();
        return index < slots.size() && slots.get(index).pointer();
    }
}
