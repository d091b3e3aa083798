/**
 * From a partition's public name to this broker's replica of it, or to the broker that should be asked instead.
 *
 * <p>Requests name topics, and a name can pass to another topic. {@code PartitionName} turns names into ids for every request
 * about a partition. One that carries the id of a topic that is gone is refused, and a partition of a stream stays with the topic
 * that it began with.
 */
@NullMarked
package io.flotilla.broker.replica;

import org.jspecify.annotations.NullMarked;
