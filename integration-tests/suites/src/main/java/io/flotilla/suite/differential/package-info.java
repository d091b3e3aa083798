/**
 * The suite {@code kafka-differential} tests Flotilla's Kafka listener against Kafka itself. {@code DifferentialRun}
 * runs each {@code RequestScenario} against a real Kafka broker and a Flotilla broker, and {@code Comparison} compares
 * the responses field by field. {@code intended-differences.txt} lists the intended differences with their reasons.
 */
@NullMarked
package io.flotilla.suite.differential;

import org.jspecify.annotations.NullMarked;
