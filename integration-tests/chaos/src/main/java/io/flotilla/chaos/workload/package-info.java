/**
 * The clients that use the cluster while faults are injected. A {@link io.flotilla.chaos.workload.Workload} is a few
 * client threads. Each repeats a small step and records its requests and responses through the
 * {@link io.flotilla.chaos.workload.Recorder}. {@link io.flotilla.chaos.workload.ClientThreads} reports a step that
 * hangs.
 *
 * <p>After an unknown outcome a client continues with new process and producer numbers. The SDK's producer itself stays
 * open. It reports for each record whether it may be stored, and takes a new producer id for later records; closing it
 * would leave that path untested.
 */
@NullMarked
package io.flotilla.chaos.workload;

import org.jspecify.annotations.NullMarked;
