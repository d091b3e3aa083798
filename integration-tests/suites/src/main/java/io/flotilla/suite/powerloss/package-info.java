/**
 * The suites {@code power-loss} and {@code voter-power-loss} cut the power to brokers' disks, the first right after
 * acknowledgements ({@code AcknowledgedWriteScenario}) and the second right after votes
 * ({@code VoterPowerLossScenario}).
 */
@NullMarked
package io.flotilla.suite.powerloss;

import org.jspecify.annotations.NullMarked;
