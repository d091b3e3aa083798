/**
 * Faults of system calls for files and the wall clock. A small C library, compiled at the start of a run and preloaded
 * into the brokers, follows the rules that {@link io.flotilla.chaos.fault.shim.Shim} writes to files.
 */
@NullMarked
package io.flotilla.chaos.fault.shim;

import org.jspecify.annotations.NullMarked;
