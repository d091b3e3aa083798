/**
 * The checker. {@link io.flotilla.chaos.check.Checker} reads a history in two passes. The first streams all events in
 * time order through checks that keep little state. It also writes acknowledgements, polls and final reads as 16-byte
 * tuples to one stream per partition in a temporary file. The second pass joins each partition's tuples by offset. If
 * there are violations, {@link io.flotilla.chaos.check.ViolationExplainer} reads the history again to add context to
 * the examples.
 *
 * <p>{@code core} has what all checks share. The checks are in {@code log} (a partition's records), {@code group}
 * (consumer groups), {@code register} (linearizability of metadata), {@code recreation} (a topic that is deleted and
 * created again), {@code conditional} (conditional appends) and {@code cluster} (liveness, processes, elections).
 *
 * <p>Memory does not grow with the history, except for the partition that is being audited: one byte per value, four
 * more if it is compacted, and one window of its offsets.
 *
 * <p>A check must accept everything that a correct cluster may do, such as unknown outcomes that did or did not happen,
 * an advancing log start offset, and consumers that seek. If a history cannot decide, the result is {@code UNKNOWN},
 * which does not pass.
 *
 * <p>Threading: a checker is used by one thread.
 */
@CheckReturnValue
@NullMarked
package io.flotilla.chaos.check;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
