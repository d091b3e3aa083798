package io.flotilla.client;

import java.util.Optional;

/**
 * Brokers with {@code security=required} would give this answer.
 *
 * @param rule the one that decides; empty if none is met
 */
public record AccessDecision(boolean allowed, Optional<AccessRule> rule) {}
