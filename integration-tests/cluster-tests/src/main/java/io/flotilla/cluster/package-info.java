/**
 * Clusters of real broker processes on this machine, for chaos runs, benchmarks and tests.
 * {@link io.flotilla.cluster.ProcessCluster} starts, kills, pauses and stops the brokers. {@code BrokerNetworks} puts
 * each in its own network namespace so that it can be cut off, {@code Leaders} finds partition leaders, and
 * {@code SegmentDigests} compares the replicas' files.
 */
@NullMarked
package io.flotilla.cluster;

import org.jspecify.annotations.NullMarked;
