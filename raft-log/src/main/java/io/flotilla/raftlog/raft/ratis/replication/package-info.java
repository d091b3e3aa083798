/**
 * The leader's side of log replication (Raft dissertation, §3.5): it sends AppendEntries, heartbeats and
 * InstallSnapshot.
 *
 * <p>Each follower of each group has a {@link io.flotilla.raftlog.raft.ratis.replication.PipelinedAppender}. It reads
 * entries with {@code AppendEntriesReader}, bounds them with {@code InFlightAppends} and the
 * {@link io.flotilla.raftlog.raft.ratis.replication.PeerBudget}, and its {@code AppendResponseHandler}
 * corrects {@code nextIndex} by the
 * {@code NextIndexRules}. If the entries are purged, its {@code InstallSnapshotSender} takes over. The
 * {@link io.flotilla.raftlog.raft.ratis.replication.HeartbeatScheduler} batches the heartbeats of all groups. A lost
 * connection, an error and a timeout have the same effect: the appender backs off and resends from the oldest
 * unacknowledged entry.
 *
 * <p>Ratis advances the commit index. {@link io.flotilla.raftlog.raft.ratis.replication.PendingProposals} holds the
 * proposers' futures until their entries are applied.
 *
 * <p>Threading: an appender has no thread. It is a serial task on the host's shared pool, and other threads queue
 * events for it.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.replication;

import org.jspecify.annotations.NullMarked;
