/**
 * The benchmarks {@code many-partitions} and {@code metadata-scale}, which {@code flotilla bench} does not offer.
 * {@code ResourceUsage} reads what the broker processes have used.
 */
@NullMarked
package io.flotilla.suite.benchmark;

import org.jspecify.annotations.NullMarked;
