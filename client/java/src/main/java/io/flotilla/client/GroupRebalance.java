package io.flotilla.client;

import java.time.Instant;

/**
 * A change of a group's target assignment.
 *
 * @param epoch the group epoch that it started
 * @param at when it happened, by the coordinator's clock
 * @param reason a human-readable cause
 */
public record GroupRebalance(int epoch, Instant at, String reason) {}
