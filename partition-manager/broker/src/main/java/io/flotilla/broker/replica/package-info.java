/**
 * Resolves a partition's name to this broker's replica, or to the broker that the client should use instead.
 *
 * <p>Requests identify topics by name, and a name can be reused. {@code PartitionName} resolves names to ids for every request
 * about a partition. A request with the id of a deleted topic is refused, and a stream's partition stays bound to the topic with
 * which it started.
 */
@NullMarked
package io.flotilla.broker.replica;

import org.jspecify.annotations.NullMarked;
