/**
 * Leader election (Raft dissertation, §3.4), Pre-Vote (§9.6) and the receiving side of leadership transfer (§3.10).
 *
 * <p>Ratis runs the candidate and decides the votes. {@link io.flotilla.raftlog.raft.ratis.election.RequestVoteHandler}
 * passes it RequestVote and TimeoutNow. {@link io.flotilla.raftlog.raft.ratis.election.FastFailover} starts elections
 * early when a leader's process dies (ADR 0009), by the pure {@code FastFailoverRules}.
 * {@link io.flotilla.raftlog.raft.ratis.election.FirstElectionTimeout} shortens the first election of a new group. The
 * follower's timer is {@code org.apache.ratis.server.impl.ElectionTimer}, which needs access to Ratis's package.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.election;

import org.jspecify.annotations.NullMarked;
