/**
 * The Kafka APIs that producers and consumers use for data: Metadata, Produce, Fetch, ListOffsets and related ones. The handlers
 * translate between the protocols, and the services that gRPC also uses do the work.
 *
 * <p>A Fetch is one {@code MultiPartitionFetch} with a {@code PartitionFetch} for each partition. The {@code ReplicaSelector}
 * sends a consumer to a follower in its rack, and {@code LaggingReplicas} tells it which followers to avoid (ADR 0028).
 */
@NullMarked
package io.flotilla.broker.kafka.data;

import org.jspecify.annotations.NullMarked;
