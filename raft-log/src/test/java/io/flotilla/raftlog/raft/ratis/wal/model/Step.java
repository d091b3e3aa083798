package io.flotilla.raftlog.raft.ratis.wal.model;

import java.util.List;

/** The smallest action of a thread. A crash can follow each one. */
sealed interface Step {
    /** Changes a state that no one else has seen yet. */
    void run(State state);

    record Write(int address, Block block) implements Step {
        @Override
        public void run(State state) {
            state.disk = state.disk.write(address, block);
        }
    }

    record Sync(Scope.File file) implements Step {
        @Override
        public void run(State state) {
            state.disk = state.disk.sync(file);
        }
    }

    /** Truncates a segment before an entry, without a sync. */
    record Cut(int replica, int index) implements Step {
        @Override
        public void run(State state) {
            for (int removed = index; removed < state.scope.requests(); removed++) {
                state.disk = state.disk.write(state.scope.segmentAddress(replica, removed), Block.Blank.EMPTY);
            }
        }
    }

    /** Tells Raft that a round is durable. */
    record Acknowledge(Round round) implements Step {
        @Override
        public void run(State state) {
            state.indexes = ReplicaIndex.replay(state.indexes, round, state.bug);
            state.head = round.end();
            state.acknowledged = state.inFlight;
        }
    }

    /** Lets the writer reuse the oldest file, and retention delete what is checkpointed. */
    record Free(Block.Manifest manifest) implements Step {
        @Override
        public void run(State state) {
            state.firstFile = manifest.firstFile();
            for (int replica = 0; replica < state.scope.replicas(); replica++) {
                int checkpoint = manifest.replicas().get(replica).checkpoint();
                state.indexes = Lists.with(
                        state.indexes, replica, state.indexes.get(replica).checkpointedAt(checkpoint));
                for (int index = 0; index < state.logStart(replica); index++) {
                    state.disk = state.disk.write(state.scope.segmentAddress(replica, index), Block.Blank.EMPTY);
                }
            }
        }
    }

    /** Ends recovery. From now on Raft relies on the recovered logs. */
    record Serve(List<ReplicaLog> recovered) implements Step {
        @Override
        public void run(State state) {
            state.acknowledged = recovered;
            state.inFlight = recovered;
        }
    }
}
