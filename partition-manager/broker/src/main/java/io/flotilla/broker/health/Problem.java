package io.flotilla.broker.health;

/**
 * One reason why a health check fails.
 *
 * @param subject the component, such as {@code metadata} or {@code partition orders-3}
 * @param reason a human-readable explanation
 */
public record Problem(String subject, String reason) {}
