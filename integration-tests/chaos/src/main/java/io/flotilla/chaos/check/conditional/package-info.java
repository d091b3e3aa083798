/**
 * Checks the conditional appends of W11. {@link io.flotilla.chaos.check.conditional.ConditionalAppendCheck} matches invocations with
 * completions, and a {@link io.flotilla.chaos.check.conditional.ContendedPartition} follows the end offset of each partition.
 *
 * <p>The history also has each value as a send. So the checks of {@code log} find an acknowledged append that is lost (C1) or shares
 * its offsets with another (C5), and the records of a refused append in the log (C3).
 */
@CheckReturnValue
@NullMarked
package io.flotilla.chaos.check.conditional;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
