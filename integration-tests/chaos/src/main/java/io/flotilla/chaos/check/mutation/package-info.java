/**
 * Mutation tests of the checker. {@link io.flotilla.chaos.check.mutation.SyntheticHistory} generates valid histories
 * without a cluster, and {@link io.flotilla.chaos.check.mutation.HistoryMutations} breaks them in one way at a time.
 * Exactly the expected checks must report each mutation.
 */
@NullMarked
package io.flotilla.chaos.check.mutation;

import org.jspecify.annotations.NullMarked;
