/**
 * Implements the consensus API on Apache Ratis. Only this package, its subpackages and Flotilla's classes in
 * {@code org.apache.ratis} may import Ratis. {@code deploy/docs/raft.md} maps each Raft mechanism to its class.
 *
 * <p>A {@link io.flotilla.raftlog.raft.ratis.RatisHost} owns one Ratis server and opens its groups one by one, so that
 * a damaged group does not keep the others down. Each group has a {@code RatisMember}, which callers use, and a
 * {@code GroupStateMachine}, which Ratis calls. The subpackages follow the Raft dissertation: {@code election},
 * {@code replication}, {@code follower}, {@code read} and {@code storage}. {@code transport} connects them with Ratis,
 * over {@code rpc} and {@code net}.
 *
 * <p>Ratis's snapshots, purging and client protocol are not used. The {@code Proposer} appends directly to the leader's
 * log, and the {@code Checkpointer} takes checkpoints and purges the log. A lagging peer catches up from the log, or
 * from a snapshot if it lacks too much.
 *
 * <p>A member's log is either Ratis's own, or a {@link io.flotilla.raftlog.raft.ratis.GroupLog} in a write-ahead log that
 * the members of a host share. The package {@code store} decides that.
 *
 * <p>A member without any entry, such as one of a topic that was just created, does not count in an election, because
 * Ratis treats it as one whose disk was wiped. If the leader dies at that moment, the partition waits for the leader or
 * for the first entry.
 *
 * <p>Threading: a group's entries are applied by a serial task on a shared pool, and proposals complete there, so their
 * callbacks must not block. Ratis calls back under its own locks, so the state machine is notified of leadership
 * changes and failures on a thread of {@code HostThreads}. An uncaught exception in a Ratis thread stops its member;
 * see {@code RatisThreadGroup}.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis;

import org.jspecify.annotations.NullMarked;
