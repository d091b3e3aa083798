/**
 * The Kafka APIs that administer topics and the cluster, with one handler for each. The handlers translate between the protocols;
 * {@link io.flotilla.broker.topic.TopicAdmin} makes the changes to topics, as it does for gRPC.
 */
@NullMarked
package io.flotilla.broker.kafka.admin;

import org.jspecify.annotations.NullMarked;
