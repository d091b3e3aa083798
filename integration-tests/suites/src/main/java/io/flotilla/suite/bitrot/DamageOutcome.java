package io.flotilla.suite.bitrot;

import java.util.Locale;

/** The outcome of damaging one place. */
enum DamageOutcome {
    /** Healthy: the broker's log or its quarantine shows that it repaired the damage. */
    REPAIRED,
    /** Healthy: the damage disappeared when the file was rewritten or deleted in normal operation. */
    REWRITTEN,
    /** Healthy: the damage remains, but in bytes that have no meaning. */
    PADDING,
    /** The damage remains undetected, or an active replica differs from its peers. */
    UNNOTICED,
    /** A replica stays closed and reports why, or the broker has exited. */
    STOPPED,
    /** The broker refuses to start and reports why. */
    REFUSED;

    /** Returns whether all replicas are active and identical. */
    boolean isHealthy() {
        return this == REPAIRED || this == REWRITTEN || this == PADDING;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
