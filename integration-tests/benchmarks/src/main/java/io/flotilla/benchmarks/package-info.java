/**
 * The benchmarks behind {@code flotilla bench}, and the framework that the repository's other benchmarks share. Every
 * acknowledgement follows an fsync on a quorum. When clients and brokers share a machine, compare results only within
 * that machine, and quote ratios.
 *
 * <p>A benchmark holds its options and its measurement. {@link io.flotilla.benchmarks.BenchmarkRunner} gives it a
 * {@link io.flotilla.benchmarks.BenchmarkContext} with directories and clusters, and prints the verdict.
 * {@code Repetitions} warms up a load and repeats it, and {@code ResultTable} collects the results.
 *
 * <p>Users' scripts may parse the output of {@code ThroughputBenchmark} and {@code LatencyBenchmark}.
 */
@NullMarked
package io.flotilla.benchmarks;

import org.jspecify.annotations.NullMarked;
