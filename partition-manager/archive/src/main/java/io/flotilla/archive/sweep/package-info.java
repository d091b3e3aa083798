/**
 * Deletes what no replica and no retained point needs. {@link io.flotilla.archive.sweep.Sweeper} runs on the metadata leader: it
 * expires points through the metadata, marks the objects of a few points, and deletes the others if {@code SweepRules} shows that
 * nothing can refer to them later. An object that is garbage stays garbage, so a deposed leader's sweep does no harm.
 */
@NullMarked
package io.flotilla.archive.sweep;

import org.jspecify.annotations.NullMarked;
