/**
 * Consumer groups over Kafka's protocol. This package has FindCoordinator, and what the subpackages share: the error mapping
 * and the encoding of subscriptions and assignments.
 *
 * <ul>
 *   <li>{@code classic}: the classic protocol, in which the members compute the assignment.
 *   <li>{@code consumer}: the consumer protocol (KIP-848), in which the coordinator does.
 *   <li>{@code offsets}: committing and fetching offsets.
 *   <li>{@code admin}: listing, describing and deleting groups.
 * </ul>
 *
 * <p>Members and offsets of both protocols are stored in the metadata; see {@link io.flotilla.broker.group.GroupCoordinator}.
 */
@NullMarked
package io.flotilla.broker.kafka.group;

import org.jspecify.annotations.NullMarked;
