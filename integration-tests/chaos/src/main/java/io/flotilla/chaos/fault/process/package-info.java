/** Faults of a broker's process: it is killed, terminated, paused, restarted or starved of resources. */
@NullMarked
package io.flotilla.chaos.fault.process;

import org.jspecify.annotations.NullMarked;
