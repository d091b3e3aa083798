package io.flotilla.broker.access;

/** How closed a broker is; the values of the setting {@code security}. */
public enum SecurityMode {
    /** Ports speak plain text, and everybody may do everything. */
    OFF,
    /** Ports speak TLS and plain text. What {@link #REQUIRED} would refuse is done, logged and counted. */
    OPTIONAL,
    /** Ports speak TLS, and whoever has logged in may do what the rules allow. */
    REQUIRED
}
