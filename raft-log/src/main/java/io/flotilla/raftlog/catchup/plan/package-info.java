/**
 * The pure decisions of a catch-up. {@link io.flotilla.raftlog.catchup.plan.CatchUpPlan} derives the steps from two
 * lists of segments, {@link io.flotilla.raftlog.catchup.plan.Throttler} limits the rate, and
 * {@link io.flotilla.raftlog.catchup.plan.DigestVote} compares checksums across replicas. No clock, thread or file.
 */
@CheckReturnValue
@NullMarked
package io.flotilla.raftlog.catchup.plan;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
