/** Tests of the checker with mutated histories. */
@NullMarked
package io.flotilla.chaos.check.mutation;

import org.jspecify.annotations.NullMarked;
