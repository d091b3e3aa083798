/**
 * The suite {@code compaction} runs on real brokers. {@code ReplicaScenario} compacts while replicas lag, are added and
 * are damaged, and {@code CompactionBenchmark} compares the cost with Kafka's log cleaner.
 */
@NullMarked
package io.flotilla.suite.compaction;

import org.jspecify.annotations.NullMarked;
