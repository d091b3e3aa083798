package io.flotilla.broker.config.coordinator;

import io.flotilla.metadata.group.ConsumerGroup;
import java.time.Duration;

/**
 * The settings of the group coordinator.
 *
 * @param heartbeatInterval between two heartbeats of a member
 * @param sessionTimeout the default time without a heartbeat after which a member is removed
 * @param sessionTimeoutMin the shortest session timeout that a member can request
 * @param sessionTimeoutMax the longest session timeout that a member can request
 * @param revocationTimeout the default time for a member to acknowledge a revocation
 * @param offsetsRetention time without members and commits after which a group expires; zero for never
 * @param commitsWaitingMax number of offsets that may wait for replication, over all groups
 */
public record GroupSettings(
        Duration heartbeatInterval,
        Duration sessionTimeout,
        Duration sessionTimeoutMin,
        Duration sessionTimeoutMax,
        Duration revocationTimeout,
        Duration offsetsRetention,
        int commitsWaitingMax,
        KafkaGroupSettings kafka) {
    /** The longest revocation timeout that a member can request. */
    static final Duration REVOCATION_TIMEOUT_MAX = Duration.ofDays(1);

    static final Duration REVOCATION_TIMEOUT_MIN = Duration.ofMillis(100);

    /** The fewest heartbeats in one session timeout, so that two may be lost. */
    private static final int HEARTBEATS_PER_SESSION = 3;

    /** Creates settings with {@link KafkaGroupSettings#DEFAULTS}. */
    public GroupSettings(
            Duration heartbeatInterval,
            Duration sessionTimeout,
            Duration sessionTimeoutMin,
            Duration sessionTimeoutMax,
            Duration revocationTimeout,
            Duration offsetsRetention,
            int commitsWaitingMax) {
        this(
                heartbeatInterval,
                sessionTimeout,
                sessionTimeoutMin,
                sessionTimeoutMax,
                revocationTimeout,
                offsetsRetention,
                commitsWaitingMax,
                KafkaGroupSettings.DEFAULTS);
    }

    /** Clamps a requested session timeout; zero requests the default. */
    public Duration sessionTimeout(Duration wanted) {
        return wanted.isZero() ? sessionTimeout : within(sessionTimeoutMin, wanted, sessionTimeoutMax);
    }

    /** Clamps a requested revocation timeout; zero requests the default. */
    public Duration revocationTimeout(Duration wanted) {
        return wanted.isZero() ? revocationTimeout : within(REVOCATION_TIMEOUT_MIN, wanted, REVOCATION_TIMEOUT_MAX);
    }

    /** Returns the heartbeat interval for a member with this session timeout. */
    public Duration heartbeatInterval(Duration ofSession) {
        Duration most = ofSession.dividedBy(HEARTBEATS_PER_SESSION);
        return heartbeatInterval.compareTo(most) < 0 ? heartbeatInterval : most;
    }

    /** Returns whether a server-assigned group is due to become classic. */
    public boolean downgrades(ConsumerGroup group) {
        return kafka.migrationPolicy().allowsDowngrade()
                && group.members().size() <= kafka.classicMembersMax()
                && group.classicGeneration().isPresent();
    }

    private static Duration within(Duration min, Duration wanted, Duration max) {
        return wanted.compareTo(min) < 0 ? min : wanted.compareTo(max) > 0 ? max : wanted;
    }
}
