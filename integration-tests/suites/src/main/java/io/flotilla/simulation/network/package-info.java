/**
 * An in-memory network for Flotilla's Raft transport. A {@link io.flotilla.simulation.network.Router} carries messages
 * between the hosts of one process, and drops, delays, duplicates and reorders them as configured. The {@code sim}
 * suite and the Raft simulation and conformance tests use it.
 *
 * <p>A seed determines what happens to the n-th message on a route. Thread scheduling is not controlled, so which
 * message is the n-th varies between runs, and a failing seed fails only some of the time.
 */
@NullMarked
package io.flotilla.simulation.network;

import org.jspecify.annotations.NullMarked;
