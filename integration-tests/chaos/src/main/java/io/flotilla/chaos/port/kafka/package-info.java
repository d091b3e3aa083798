/**
 * The client interfaces, implemented with Kafka's unmodified Java clients.
 * {@link io.flotilla.chaos.port.kafka.KafkaClientFactory} opens them.
 *
 * <p>These clients report less than the SDK does: a send that fails after it reached the network may have been stored.
 * A fatal error where the client should have continued is not caught. It ends the workload's thread, and the run fails.
 */
@NullMarked
package io.flotilla.chaos.port.kafka;

import org.jspecify.annotations.NullMarked;
