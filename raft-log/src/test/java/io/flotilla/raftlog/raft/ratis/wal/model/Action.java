package io.flotilla.raftlog.raft.ratis.wal.model;

import java.util.function.Consumer;

/**
 * A transition that is enabled in a state.
 *
 * @param label its line in a counterexample
 * @param effect changes a copy of that state
 */
record Action(Object label, Consumer<State> effect) {}
