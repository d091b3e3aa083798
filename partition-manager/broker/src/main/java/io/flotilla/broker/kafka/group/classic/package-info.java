/**
 * Kafka's classic group protocol: JoinGroup, SyncGroup, Heartbeat and LeaveGroup. The members compute the assignment.
 *
 * <p>{@code ClassicGroup} is the rebalance state machine of one group, and {@link
 * io.flotilla.broker.kafka.group.classic.ClassicGroups} runs all of them under one lock. A rebalance in progress is in memory
 * only (ADR 0019). Each completed {@code Generation} is stored in the metadata before the members receive their assignments.
 */
@NullMarked
package io.flotilla.broker.kafka.group.classic;

import org.jspecify.annotations.NullMarked;
