package io.flotilla.client;

import java.util.Optional;

/**
 * The decision that brokers with {@code security=required} would make.
 *
 * @param rule the ACL that decides; empty if none matches
 */
public record AccessDecision(boolean allowed, Optional<AccessRule> rule) {}
