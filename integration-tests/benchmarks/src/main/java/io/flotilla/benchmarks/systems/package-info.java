/** These suites run Kafka's own tools, and the systems around Kafka, against real brokers. */
@NullMarked
package io.flotilla.benchmarks.systems;

import org.jspecify.annotations.NullMarked;
