/**
 * Linearizable reads through ReadIndex (Raft dissertation, §6.4; ADR 0015).
 *
 * <p>A read waits at the group's {@link io.flotilla.raftlog.raft.ratis.read.ReadIndexBarrier} until a quorum has
 * responded to requests that were sent after the read began.
 * {@link io.flotilla.raftlog.raft.ratis.read.ReadIndexTracker} records the responses on either transport, and
 * {@code ReadIndexQuorum} has the rule and the argument for it. No read depends on a lease or a clock.
 * {@link io.flotilla.raftlog.raft.ratis.read.ReadIndexHandler} serves the ReadIndex requests of other members.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.read;

import org.jspecify.annotations.NullMarked;
