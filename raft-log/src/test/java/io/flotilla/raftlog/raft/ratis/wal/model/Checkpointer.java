package io.flotilla.raftlog.raft.ratis.wal.model;

import java.util.ArrayList;
import java.util.List;

/** The thread that frees the oldest file of the write-ahead log. It runs concurrently with the writer. */
final class Checkpointer {
    private Checkpointer() {}

    static List<Action> enabledIn(State state) {
        if (!state.checkpointer.isEmpty()) {
            Step step = state.checkpointer.get(0);
            return List.of(new Action(step, next -> {
                next.checkpointer = List.copyOf(next.checkpointer.subList(1, next.checkpointer.size()));
                step.run(next);
            }));
        }
        return isDue(state) && copiesNeeded(state).isEmpty()
                ? List.of(new Action("begin a checkpoint", Checkpointer::begin))
                : List.of();
    }

    static boolean isDue(State state) {
        return state.checkpointsLeft > 0 && state.checkpointer.isEmpty() && state.head >= endOfOldestFile(state);
    }

    private static int endOfOldestFile(State state) {
        return (state.firstFile + 1) * state.scope.fileBlocks();
    }

    /** Returns the durable entries of the oldest file that no checkpoint can cover, because they are not committed. */
    static List<WalRecord> copiesNeeded(State state) {
        List<WalRecord> copies = new ArrayList<>();
        for (int replica = 0; replica < state.scope.replicas(); replica++) {
            ReplicaIndex logged = state.indexes.get(replica);
            for (int index : logged.entriesBefore(endOfOldestFile(state)).toArray()) {
                ReplicaIndex.Slot slot = logged.slots().get(index);
                boolean skipped = state.bug == Bug.UNCOMMITTED_ENTRIES_NOT_COPIED
                        || (state.bug == Bug.COPY_SKIPPED_FOR_PENDING_TRUNCATION
                                && index
                                        >= state.requested
                                                .get(replica)
                                                .entries()
                                                .size());
                if (index >= state.commits.get(replica) && !skipped) {
                    copies.add(new WalRecord.Append(replica, index, slot.term(), slot.pointer()));
                }
            }
        }
        return List.copyOf(copies);
    }

    private static void begin(State next) {
        List<Step> steps = new ArrayList<>();
        List<ReplicaIndex> saved = new ArrayList<>();
        for (int replica = 0; replica < next.scope.replicas(); replica++) {
            ReplicaIndex logged = next.indexes.get(replica);
            int commit = next.commits.get(replica);
            if (logged.entriesBefore(endOfOldestFile(next)).anyMatch(index -> index < commit)) {
                logged = logged.checkpointedAt(commit);
                if (next.bug != Bug.CHECKPOINT_WITHOUT_SEGMENT_SYNC) {
                    steps.add(new Step.Sync(next.scope.segment(replica)));
                }
            }
            logged = next.bug == Bug.MANIFEST_WITHOUT_HARD_STATE ? logged.withTerm(ReplicaLog.EMPTY.term()) : logged;
            saved.add(logged.withoutLocations());
        }
        Block.Manifest manifest = new Block.Manifest(next.firstFile + 1, next.head, List.copyOf(saved));
        if (next.bug == Bug.FILE_REUSED_BEFORE_MANIFEST_IS_DURABLE) {
            steps.add(new Step.Free(manifest));
        }
        if (next.bug == Bug.MANIFEST_COPIES_WRITTEN_TOGETHER) {
            steps.add(new Step.Write(next.scope.manifest(1).first(), Block.Blank.TORN));
        }
        for (int copy = 0; copy < Scope.MANIFEST_COPIES; copy++) {
            steps.addAll(overwrite(next.scope.manifest(copy), manifest));
        }
        steps.add(new Step.Free(manifest));
        next.checkpointsLeft--;
        next.checkpointer = List.copyOf(steps);
    }

    /** A manifest is larger than a sector, so it is unreadable while it is being written. */
    static List<Step> overwrite(Scope.File copy, Block.Manifest manifest) {
        return List.of(
                new Step.Write(copy.first(), Block.Blank.TORN),
                new Step.Write(copy.first(), manifest),
                new Step.Sync(copy));
    }
}
