/**
 * The consumer group member and its side of a rebalance. Internal.
 *
 * <p>{@link io.flotilla.client.group.FlotillaGroupConsumer} runs on the application's thread. It reads through a
 * {@link io.flotilla.client.consumer.FlotillaConsumer}, to which it applies the assignments from {@code Membership}.
 * {@code Membership} keeps a {@code CoordinatorStream} open on the client's event loop, and starts a new
 * {@code MemberSession} whenever one ends. {@code OffsetCommitter} commits offsets one call at a time, and
 * {@code CoordinatorLocator} finds the coordinator.
 *
 * <p>A member applies an assignment inside {@code poll}, when no returned record is still being processed. It measures
 * its session from the send time of the last acknowledged heartbeat, so it expires no later than on the coordinator. It
 * uses {@code LeaseClock}, so a member whose machine was suspended for longer than its session rejoins at its next
 * poll.
 */
@NullMarked
package io.flotilla.client.group;

import org.jspecify.annotations.NullMarked;
