/**
 * Detects and repairs damage in a broker's replicas. The package knows a replica only as
 * {@link io.flotilla.raftlog.partition.repair.Repairable} and {@link io.flotilla.raftlog.partition.repair.Scrubbable}.
 *
 * <p>{@link io.flotilla.raftlog.partition.repair.ReplicaRepairs} is polled every second, classifies a replica's failure
 * as a {@link io.flotilla.raftlog.partition.repair.Damage}, and needs no operator:
 *
 * <ul>
 *   <li>Damaged segments or a damaged checkpoint ({@code DamagedState}, {@code CorruptLog}) are fetched before the
 *       member opens.
 *   <li>A replica that stopped without damage ({@code StoppedMember}, {@code FailedIndex}, a lack of memory) is
 *       reopened up to ten times ({@code ReopenAttempts}), and its files are checked as at a start. If its Raft log has
 *       failed meanwhile, it stays closed until the broker restarts ({@code StartupCheck.logFailed}).
 *   <li>A member that has lost its log, vote or configuration ({@code DamagedMember}) may have cast votes or
 *       acknowledged entries that it no longer has. {@code PeerChanges.remove} has the leader commit a configuration
 *       without it. {@code RaftHost.rejoin} quarantines its Raft files and opens it as an empty learner, on its
 *       existing state or, if that is damaged too, on a fetched one. {@code PeerChanges.add} has the leader catch it up
 *       and promote it to voter. {@code RaftHost.rejoined} removes the marker that would have kept the next start from
 *       opening it. After a crash the procedure starts over. Both changes use the call {@code ChangePeer}
 *       ({@code RemotePeerChanges}, {@code ChangePeerHandler}).
 * </ul>
 *
 * <p>A repair needs a majority of the group's voters without the damaged one. With two replicas a majority needs both,
 * and a single replica can only be restored from a backup.
 *
 * <p>The {@link io.flotilla.raftlog.partition.repair.Scrubber} requests the other replicas' segment checksums with the
 * call {@code DescribeSegments}. If a majority agrees on other bytes ({@code DigestVote}), the replica fails and is
 * repaired. If there is no majority, both versions stay and an error is logged. Compacted segments are compared by
 * their records ({@code RecordsDigest}), not by their bytes.
 */
@NullMarked
package io.flotilla.raftlog.partition.repair;

import org.jspecify.annotations.NullMarked;
