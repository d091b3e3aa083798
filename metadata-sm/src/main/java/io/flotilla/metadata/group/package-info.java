/**
 * The rules of consumer groups: which member reads which partition. The model is that of Kafka's KIP-848. A group has
 * an epoch and a target assignment, members converge on it independently, and a partition goes to its next owner only
 * after the previous one has acknowledged the revocation.
 *
 * <ul>
 *   <li>{@link io.flotilla.metadata.group.ConsumerGroup} is the state of a group, and
 *       {@link io.flotilla.metadata.group.GroupMember} that of one member.
 *   <li>{@link io.flotilla.metadata.group.GroupRebalancer} rebalances a group when members join, leave or acknowledge,
 *       and when topics change.
 *   <li>An {@link io.flotilla.metadata.group.Assignor} computes the target assignment:
 *       {@link io.flotilla.metadata.group.UniformAssignor} or {@link io.flotilla.metadata.group.RangeAssignor}.
 *   <li>In a group with the {@link io.flotilla.metadata.group.ClassicProtocol} the members compute the assignment, and
 *       these rules only store the result. During a migration the group is server-assigned, and its classic members are
 *       marked by their {@link io.flotilla.metadata.group.KafkaMember}.
 *   <li>{@link io.flotilla.metadata.group.Groups} holds all groups with their committed offsets, each as a
 *       {@link io.flotilla.metadata.group.GroupEntry}. A {@link io.flotilla.metadata.group.GroupCommand} requests a
 *       change, {@code core} applies it, and a {@link io.flotilla.metadata.group.GroupResult} reports the result.
 *       {@link io.flotilla.metadata.group.GroupLimits} and {@link io.flotilla.metadata.group.GroupCapacity} have the
 *       limits, and {@link io.flotilla.metadata.group.OffsetExpiry} decides when offsets expire.
 * </ul>
 *
 * <p>Pure: no clock, randomness, thread, file or logger, so that replay repeats history exactly.
 *
 * <p>A member acknowledges the {@code version} of its assignment. An assignment is always complete, not a difference,
 * so a lost or repeated one is harmless. {@code GroupSimulationTest} checks that no partition ever has two readers.
 *
 * <p>An offset commit carries the member epoch ({@code GroupMember.mayCommit}) and is validated when it is applied, in
 * log order. {@code GroupLimits} limits groups, members, offset metadata and the total size in bytes, since the
 * metadata snapshot includes the groups in their own section.
 */
@CheckReturnValue
@NullMarked
package io.flotilla.metadata.group;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
