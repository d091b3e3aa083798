/**
 * The group coordinator, which runs on the leader of the metadata group.
 *
 * <p>{@link io.flotilla.broker.group.GroupCoordinator} follows the leadership and replicates changes through the metadata group.
 * Each kind of group has a class that serves its members on top of it: {@code ServerAssignedGroups} here, and {@code ClassicGroups}
 * in the Kafka listener. They share {@code OffsetCommits} and {@code MemberSessions}, which tracks liveness in memory only.
 * Members, assignments and offsets are replicated, so the next leader continues with them.
 * {@link io.flotilla.broker.group.subscription.Subscription} resolves a member's topic pattern to names, again whenever topics are
 * created or deleted. {@code CommitBatcher} combines the commits of many members into one entry.
 *
 * <pre>{@code
 * member = JoinGroup stream = GroupSession > ServerAssignedGroups > ChangeGroups(Join, Acknowledge, ...)  > metadata log
 *   ^ assignment: owned and                   | ^                                                          | applied by
 *   | revoked partitions                      | + MemberSessions: last heartbeats, in memory   GroupTransition, GroupRebalancer
 *   +----------- looked up in Groups <--------+--------------------------------------------------- Groups <+
 * CommitOffsets > CommitBatcher: one entry in flight, the next one accumulating > one entry for many members
 * }</pre>
 *
 * <ul>
 *   <li>Heartbeats are not replicated. A new coordinator gives every member a full session timeout to reconnect. A member
 *       that reconnects with the same id keeps its partitions, without a log entry.
 *   <li>Sessions are timed by {@code LeaseClock}, which includes the time that a machine was suspended. A coordinator that
 *       was paused restarts all members' timeouts.
 *   <li>{@code upkeep} finds the commands that the coordinator proposes by itself: after topics are created, deleted or
 *       extended, when offsets are older than {@code offsets.retention.minutes}, and when a group has neither members
 *       nor offsets.
 *   <li>Both protocols and the metrics take a group's state and members from {@code GroupViews}. {@code RebalanceLog}
 *       logs rebalances of classic and server-assigned groups.
 *   <li>{@link io.flotilla.broker.group.GroupLag} asks the partition leaders for high watermarks and for the timestamp at
 *       each committed offset, for {@code DescribeGroup} and the metrics. A leader reads one batch header for each
 *       ({@code Partition.batchTimestamp}), and {@code RecordTimestampCache} keeps the result. A partition without a
 *       committed offset counts from where the members start ({@code StartPolicies}), by default from its first record.
 * </ul>
 */
@NullMarked
package io.flotilla.broker.group;

import org.jspecify.annotations.NullMarked;
