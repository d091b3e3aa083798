package io.flotilla.broker.config.coordinator;

/** In which directions a group with members may change between the classic and the consumer protocol. */
public enum MigrationPolicy {
    BIDIRECTIONAL,
    /** Only from the classic protocol to the consumer protocol. */
    UPGRADE,
    /** Only from the consumer protocol to the classic protocol. */
    DOWNGRADE,
    DISABLED;

    public boolean allowsUpgrade() {
        return this == BIDIRECTIONAL || this == UPGRADE;
    }

    public boolean allowsDowngrade() {
        return this == BIDIRECTIONAL || this == DOWNGRADE;
    }
}
