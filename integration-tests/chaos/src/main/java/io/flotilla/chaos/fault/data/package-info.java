/**
 * Faults of stored data: bit rot and wiped brokers. {@link io.flotilla.chaos.fault.data.DamagePlan} chooses the
 * corruption for the fault {@code BitRot} and for the suite {@code bit-rot}.
 */
@NullMarked
package io.flotilla.chaos.fault.data;

import org.jspecify.annotations.NullMarked;
