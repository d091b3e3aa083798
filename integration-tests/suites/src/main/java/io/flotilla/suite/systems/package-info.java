/**
 * The suites {@code kafka-tools} and {@code kafka-systems} run Kafka's command-line tools, and systems such as Streams,
 * Connect, Flink and Spark, against real brokers.
 */
@NullMarked
package io.flotilla.suite.systems;

import org.jspecify.annotations.NullMarked;
