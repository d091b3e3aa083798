/**
 * The console's knowledge of the cluster. One {@link io.flotilla.console.monitor.Monitor} samples it for all viewers, publishes an
 * immutable {@link io.flotilla.console.monitor.Snapshot}, and adds its numbers to the {@link io.flotilla.console.monitor.History}.
 */
@NullMarked
package io.flotilla.console.monitor;

import org.jspecify.annotations.NullMarked;
