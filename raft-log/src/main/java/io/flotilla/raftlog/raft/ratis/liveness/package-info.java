/**
 * Liveness between hosts, which lets idle groups hibernate (ADR 0035).
 *
 * <p>A host sends each peer one {@link io.flotilla.raftlog.raft.ratis.liveness.HostHeartbeat} for all the groups that it
 * leads there. It carries the version of a list of those groups, and the list itself until the peer has acknowledged that
 * version. For a listed group, the heartbeat and its response replace the group's own, so its timers stop.
 * {@link io.flotilla.raftlog.raft.ratis.liveness.FollowerHost} is the leader's side, and
 * {@link io.flotilla.raftlog.raft.ratis.liveness.LeaderHosts} is the follower's.
 *
 * <p>Only the start of elections and the leader's check of its quorum depend on this. Commits and reads do not.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.liveness;

import org.jspecify.annotations.NullMarked;
