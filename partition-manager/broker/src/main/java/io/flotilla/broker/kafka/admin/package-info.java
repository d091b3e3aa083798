/**
 * The Kafka APIs that administer topics and the cluster, with one handler for each. The handlers translate between the protocols;
 * {@link io.flotilla.broker.topic.TopicAdmin} makes the changes to topics, as it does for gRPC. {@link io.flotilla.broker.settings.SettingsAdmin} does the same for run-time settings.
 *
 * <p>Kafka's clients expect a change to be visible everywhere when its response arrives. {@code ImagePropagation} delays
 * the response until the other brokers have the change, and {@code LeaderAwaiter} until new partitions have leaders.
 */
@NullMarked
package io.flotilla.broker.kafka.admin;

import org.jspecify.annotations.NullMarked;
