/**
 * Kafka's consumer group protocol (KIP-848), for consumers with {@code group.protocol=consumer}. The coordinator computes the
 * assignment, and members with a gRPC stream can be in the same group.
 *
 * <p>The broker cannot push to these members, so {@link io.flotilla.broker.kafka.group.consumer.ConsumerGroupMembers} delivers
 * each rebalance in heartbeat responses. A member acknowledges a revocation by omitting the partition from those that it reports
 * as owned ({@code MemberState}).
 */
@NullMarked
package io.flotilla.broker.kafka.group.consumer;

import org.jspecify.annotations.NullMarked;
