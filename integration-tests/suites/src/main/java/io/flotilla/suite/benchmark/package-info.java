/**
 * The benchmark suites {@code commits}, {@code index-rebuild}, {@code many-partitions}, {@code metadata-scale},
 * {@code outage} and {@code transport}, which {@code flotilla bench} does not offer. They use the framework in
 * {@code io.flotilla.benchmarks}. {@code ResourceUsage} and {@code TcpSegmentCounter} read what the broker processes
 * have used.
 */
@NullMarked
package io.flotilla.suite.benchmark;

import org.jspecify.annotations.NullMarked;
