/**
 * The benchmarks behind {@code flotilla bench}, and the classes that the repository's other benchmarks share. Every
 * acknowledgement follows an fsync on a quorum. When clients and brokers share a machine, compare results only within
 * that machine, and quote ratios.
 *
 * <p>A benchmark is a {@link io.flotilla.runner.Suite} that runs a load on a {@code MeasuredCluster}.
 * {@code Repetitions} warms up a load and repeats it, and {@code ResultTable} collects the results.
 *
 * <p>Users' scripts may parse the output of {@code ThroughputBenchmark} and {@code LatencyBenchmark}.
 */
@NullMarked
package io.flotilla.benchmarks;

import org.jspecify.annotations.NullMarked;
