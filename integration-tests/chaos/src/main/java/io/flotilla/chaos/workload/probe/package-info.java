/**
 * {@link io.flotilla.chaos.workload.probe.ProbeWorkload} repeats each kind of request at a low rate, through both client
 * libraries, and records how long it waits to be served.
 */
@NullMarked
package io.flotilla.chaos.workload.probe;

import org.jspecify.annotations.NullMarked;
