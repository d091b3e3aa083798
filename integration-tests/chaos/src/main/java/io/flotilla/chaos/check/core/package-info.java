/**
 * What all checks share: the {@link io.flotilla.chaos.check.core.Check} interface, the ids and thresholds of the
 * checks, the {@link io.flotilla.chaos.check.core.Violations} that they report to, and the timeline of faults.
 */
@CheckReturnValue
@NullMarked
package io.flotilla.chaos.check.core;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
