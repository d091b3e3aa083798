/**
 * Injects bugs and failures into a broker's code. An {@link io.flotilla.chaos.inject.InjectedBug} is a bug that the
 * checker must find. A {@link io.flotilla.chaos.inject.Failpoint} is a point between two durable steps at which a
 * broker fails on command. A {@link io.flotilla.chaos.inject.JvmFault} blocks a thread, fills the heap or closes a listener.
 *
 * <p>All are rules of the Byteman agent, which the broker's command line loads. The product has no hooks for them, and
 * no setting or launcher can turn them on. The rules are {@code .btm} resources of this package that name the product's
 * classes and methods; {@code BytemanRulesTest} fails if a rename breaks one. Each rule counts its hits, which proves
 * that it is active; see {@link io.flotilla.chaos.inject.RuleHits}.
 */
@NullMarked
package io.flotilla.chaos.inject;

import org.jspecify.annotations.NullMarked;
