package io.flotilla.raftlog.raft.ratis.wal.model;

import java.util.ArrayList;
import java.util.List;

/** What Raft can ask of a replica's storage. */
final class Requests {
    private record Commit(int replica, int index) {}

    private Requests() {}

    static List<Action> enabledIn(State state, int replica) {
        List<Action> actions = new ArrayList<>();
        ReplicaLog log = state.requested.get(replica);
        int end = log.entries().size();
        if (state.requestsLeft > 0 && state.queue.size() < state.scope.fileBlocks()) {
            // An append would overwrite bytes that the log still needs if the truncation is lost.
            if (!state.isTruncating(replica) && state.uncommittedEntries() < Scope.UNCOMMITTED_MAX) {
                actions.add(append(new WalRecord.Append(replica, end, log.term(), false), log));
                actions.add(append(new WalRecord.Append(replica, end, log.term(), true), log));
            }
            for (int index = state.committed.get(replica); index < end; index++) {
                actions.add(truncate(new WalRecord.Truncation(replica, index, log.term() + 1), log));
            }
            WalRecord.HardState vote = new WalRecord.HardState(replica, log.term() + 1);
            actions.add(new Action(vote, next -> enqueue(next, vote, new ReplicaLog(vote.term(), log.entries()))));
        }
        int index = state.commits.get(replica);
        if (index < end && index < state.acknowledged.get(replica).entries().size()) {
            actions.add(new Action(new Commit(replica, index), next -> commit(next, replica, index + 1)));
        }
        return actions;
    }

    private static Action append(WalRecord.Append append, ReplicaLog log) {
        return new Action(append, next -> {
            if (append.pointer()) {
                writeToSegment(next, append.replica(), append.index(), append.term());
                if (next.bug != Bug.POINTER_ACKNOWLEDGED_BEFORE_SEGMENT_SYNC) {
                    next.disk = next.disk.sync(next.scope.segment(append.replica()));
                }
            }
            enqueue(next, append, new ReplicaLog(log.term(), Lists.plus(log.entries(), append.term())));
        });
    }

    private static void writeToSegment(State next, int replica, int index, int term) {
        next.disk = next.disk.write(next.scope.segmentAddress(replica, index), new Block.Batch(term));
    }

    private static Action truncate(WalRecord.Truncation truncation, ReplicaLog log) {
        return new Action(truncation, next -> {
            if (next.bug == Bug.SEGMENT_CUT_BEFORE_TRUNCATION_IS_DURABLE) {
                new Step.Cut(truncation.replica(), truncation.index()).run(next);
            }
            enqueue(
                    next,
                    truncation,
                    new ReplicaLog(truncation.term(), Lists.first(log.entries(), truncation.index())));
        });
    }

    private static void enqueue(State next, WalRecord record, ReplicaLog log) {
        next.requestsLeft--;
        next.queue = Lists.plus(next.queue, record);
        next.requested = Lists.with(next.requested, record.replica(), log);
    }

    private static void commit(State next, int replica, int count) {
        ReplicaIndex.Slot slot = next.indexes.get(replica).slots().get(count - 1);
        if (!slot.pointer()) {
            writeToSegment(next, replica, count - 1, slot.term());
        }
        next.commits = Lists.with(next.commits, replica, count);
        next.committed = Lists.with(next.committed, replica, Math.max(count, next.committed.get(replica)));
    }
}
