/**
 * The suite {@code sim} runs many short simulations of one partition in one process. A
 * {@link io.flotilla.suite.sim.PartitionSimulation} runs three or five replicas, with the real state machine, storage
 * and Raft server, over an in-memory network that drops, delays, duplicates and reorders messages. {@code SimPlan}
 * derives the faults from a seed, while producers and readers use the partition. {@code SimHistory} records their
 * requests and responses and the replicas' final contents for the chaos checker.
 *
 * <p>The plan, the producers' values and what happens to the n-th message on a route are deterministic. Threads and
 * clocks are real, so which message is the n-th varies between runs, and a failing seed fails only some of the time.
 */
@NullMarked
package io.flotilla.suite.sim;

import org.jspecify.annotations.NullMarked;
