/**
 * Executes a run. {@link io.flotilla.chaos.run.ChaosRun} starts the workloads and the observers, injects the plan's
 * episodes, waits for the cluster to heal, and reads everything again through the leaders and from every replica's
 * files. It checks nothing.
 *
 * <p>Observers record the brokers' leaders, log lines, exits and resource usage.
 */
@NullMarked
package io.flotilla.chaos.run;

import org.jspecify.annotations.NullMarked;
