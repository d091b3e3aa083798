package io.flotilla.broker.config.listener;

/** The values of the setting {@code security}. */
public enum SecurityMode {
    /** Listeners use plain text, and everybody may do everything. */
    OFF,
    /** Listeners accept TLS and plain text. What {@link #REQUIRED} would refuse is allowed, logged and counted. */
    OPTIONAL,
    /** Listeners require TLS and a login, and ACLs are enforced. */
    REQUIRED
}
