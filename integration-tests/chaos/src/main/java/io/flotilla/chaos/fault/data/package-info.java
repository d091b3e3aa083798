/**
 * These faults strike what is stored: bytes change, a broker's data is gone. {@link io.flotilla.chaos.fault.data.DamagePlan}
 * draws the damage to files, for the fault {@code BitRot} and for the suite {@code bit-rot}.
 */
@NullMarked
package io.flotilla.chaos.fault.data;

import org.jspecify.annotations.NullMarked;
