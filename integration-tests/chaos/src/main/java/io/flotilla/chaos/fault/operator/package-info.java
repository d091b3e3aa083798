/**
 * Operators' actions as faults: restored snapshots and new addresses. {@link io.flotilla.chaos.fault.operator.OperatorFault}
 * runs an action and checks its outcome with a {@link io.flotilla.chaos.fault.operator.ScratchTopic}.
 */
@NullMarked
package io.flotilla.chaos.fault.operator;

import org.jspecify.annotations.NullMarked;
