/**
 * The Kafka APIs that producers and consumers use for data: Metadata, Produce, Fetch, ListOffsets and related ones. The handlers
 * translate between the protocols, and the services that gRPC also uses do the work.
 */
@NullMarked
package io.flotilla.broker.kafka.data;

import org.jspecify.annotations.NullMarked;
