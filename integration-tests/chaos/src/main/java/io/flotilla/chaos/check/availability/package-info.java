/**
 * The checks of runs that hold their faults: whether clients are served meanwhile (C24), whether the health commands
 * report it if they are not (C25), and whether the doctor names the cause (C26). All use the {@link io.flotilla.chaos.check.availability.Outages} of the probes.
 */
@NullMarked
package io.flotilla.chaos.check.availability;

import org.jspecify.annotations.NullMarked;
