/**
 * The Kafka APIs that administer users, ACLs and quotas. The handlers delegate to {@link io.flotilla.broker.access.AccessAdmin},
 * as gRPC does.
 */
@NullMarked
package io.flotilla.broker.kafka.access;

import org.jspecify.annotations.NullMarked;
