/** Tests of the availability probes. */
@NullMarked
package io.flotilla.chaos.workload.probe;

import org.jspecify.annotations.NullMarked;
