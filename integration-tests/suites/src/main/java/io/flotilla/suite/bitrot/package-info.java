/**
 * The suite {@code bit-rot} repeatedly damages the files of one stopped broker out of three ({@code BitRotScenario}).
 * The chaos checker verifies that no wrong data was served. The suite also requires the broker to detect and repair the
 * damage: {@code RepairWatcher} observes it and assigns each damage a {@code DamageOutcome}.
 */
@NullMarked
package io.flotilla.suite.bitrot;

import org.jspecify.annotations.NullMarked;
