/**
 * The consensus API. A {@link io.flotilla.raftlog.raft.RaftHost} runs this process's members of any number of Raft
 * groups. Each {@link io.flotilla.raftlog.raft.ReplicatedGroup} replicates entries and applies them to a
 * {@link io.flotilla.raftlog.raft.ReplicatedState}, which the owner of the data implements. Nothing here refers to the
 * consensus library; only the subpackage does.
 */
@NullMarked
package io.flotilla.raftlog.raft;

import org.jspecify.annotations.NullMarked;
