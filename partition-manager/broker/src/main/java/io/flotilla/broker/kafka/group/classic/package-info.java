/**
 * Kafka's classic group protocol: JoinGroup, SyncGroup, Heartbeat and LeaveGroup. The members compute the assignment.
 *
 * <p>{@code ClassicGroup} validates the requests to one group, {@code ClassicRebalance} is its state machine, and
 * {@code ClassicGroupTable} runs all groups under one lock. A rebalance in progress is in memory only (ADR 0019). Each completed
 * {@code Generation} is stored in the metadata before the members receive their assignments.
 *
 * <p>A group can migrate to the consumer protocol and back (ADR 0029). {@code UpgradedGroup} converts it to a server-assigned
 * group, in which {@code MixedGroup} serves the classic members. {@link
 * io.flotilla.broker.kafka.group.classic.ClassicGroups} passes each request to the one or the other.
 */
@NullMarked
package io.flotilla.broker.kafka.group.classic;

import org.jspecify.annotations.NullMarked;
