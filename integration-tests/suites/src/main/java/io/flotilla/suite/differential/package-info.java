/**
 * The suite {@code kafka-differential} tests Flotilla's Kafka listener against Kafka itself. {@code DifferentialRun}
 * starts clusters of both, in each {@code ClusterSetup}, and runs the same scenarios against them. {@code Comparison}
 * compares the responses field by field, and {@code intended-differences.txt} lists the intended differences with their
 * reasons.
 *
 * <p>{@code scenario} has the scenarios, {@code request} builds their requests, and {@code wire} sends them and records
 * the responses.
 */
@NullMarked
package io.flotilla.suite.differential;

import org.jspecify.annotations.NullMarked;
