/**
 * The suite {@code archive}. {@code DisasterScenario} runs a {@code Pipeline} under faults of the brokers and of a {@code TestStore},
 * destroys all disks, and restores the cluster; {@code PipelineChecker} compares the result with what was acknowledged. {@code
 * SpeedBenchmark} and {@code SizeBenchmark} measure.
 */
@NullMarked
package io.flotilla.suite.archive;

import org.jspecify.annotations.NullMarked;
