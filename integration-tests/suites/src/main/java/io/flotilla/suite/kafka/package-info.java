/**
 * Apache Kafka for the suites that compare with it or use its clients. {@code KafkaCluster} starts Kafka's brokers, and
 * {@code TextClient} wraps its Java clients.
 */
@NullMarked
package io.flotilla.suite.kafka;

import org.jspecify.annotations.NullMarked;
