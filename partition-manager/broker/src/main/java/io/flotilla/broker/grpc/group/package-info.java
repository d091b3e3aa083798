/**
 * The gRPC service for consumer groups. {@code GroupEndpoint} commits, fetches and administers offsets, and a
 * {@code GroupSession} is one member's stream, on which it receives its assignment after each rebalance.
 * {@link io.flotilla.broker.group.GroupCoordinator} does the work.
 */
@NullMarked
package io.flotilla.broker.grpc.group;

import org.jspecify.annotations.NullMarked;
