/**
 * Plans: which faults are injected, and when. A {@link io.flotilla.chaos.plan.Plan} is generated in full from a seed
 * before the run and saved as {@code plan.json}, so that it can be replayed.
 * {@link io.flotilla.chaos.plan.PlanGenerator} creates random plans within the
 * {@link io.flotilla.chaos.plan.FaultModel}. A {@link io.flotilla.chaos.plan.Scenario} is a fixed plan that targets a
 * class of bugs. A {@link io.flotilla.chaos.plan.HeldPlan} holds one fault at a time.
 */
@NullMarked
package io.flotilla.chaos.plan;

import org.jspecify.annotations.NullMarked;
