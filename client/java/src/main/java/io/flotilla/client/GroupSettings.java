package io.flotilla.client;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import lombok.With;

/**
 * The settings of a consumer group member.
 *
 * @param group the group's name, 1 to 249 characters
 * @param topics the topics to subscribe to, which need not exist yet; at least one, unless there is a pattern
 * @param topicPattern also subscribes to the topics whose whole name matches this regular expression in RE2 syntax,
 *     including those that are created later. The broker evaluates it, and rejects a malformed one
 * @param instanceId makes the consumer a static member: if its process is replaced by one with the same id within the
 *     session timeout, no partition moves to another member
 * @param clientId the name that operators see, at most 249 characters; may be empty
 * @param assignor the preferred assignor; the group uses the one that most of its members prefer
 * @param start where to start in a partition without a committed offset
 * @param autoCommitInterval how often processed offsets are committed during polling; 0 turns automatic commits off, so
 *     that only {@link GroupConsumer#commit()} commits
 * @param sessionTimeout how long the coordinator waits for a heartbeat before it removes the member; within the
 *     broker's limits
 * @param revocationTimeout how long the member may take to release a revoked partition; 1 s or more
 * @param pollIntervalMax the maximum time between polls, after which the member leaves the group, so that a stuck
 *     consumer does not hold on to its partitions; 1 s or more
 * @param listener is notified of assigned, revoked and lost partitions
 * @param reading the settings for fetching records
 */
public record GroupSettings(
        String group,
        Set<String> topics,
        Optional<String> topicPattern,
        Optional<String> instanceId,
        @With String clientId,
        @With GroupAssignor assignor,
        @With Position start,
        @With Duration autoCommitInterval,
        @With Duration sessionTimeout,
        @With Duration revocationTimeout,
        @With Duration pollIntervalMax,
        @With RebalanceListener listener,
        @With ConsumerSettings reading) {
    public GroupSettings {
        if (group.isBlank()) {
            throw new IllegalArgumentException("the group has no name");
        }
        topics = Set.copyOf(new TreeSet<>(topics));
        if (topics.isEmpty()
                && topicPattern.filter(pattern -> !pattern.isEmpty()).isEmpty()) {
            throw new IllegalArgumentException("group " + group + " reads no topic; name at least one, or a pattern");
        }
        SettingRange.atLeast("autoCommitInterval", autoCommitInterval, Duration.ZERO);
        SettingRange.atLeast("sessionTimeout", sessionTimeout, Duration.ofMillis(100));
        SettingRange.atLeast("revocationTimeout", revocationTimeout, Duration.ofSeconds(1));
        SettingRange.atLeast("pollIntervalMax", pollIntervalMax, Duration.ofSeconds(1));
    }

    /**
     * Returns the settings of a dynamic member that starts at the beginning if nothing is committed and commits every
     * second, with a session timeout of 10 s, a maximum poll interval of 5 min and a revocation timeout of 5 min.
     */
    public static GroupSettings of(String group, String... topics) {
        return new GroupSettings(
                group,
                Set.of(topics),
                Optional.empty(),
                Optional.empty(),
                "",
                GroupAssignor.UNIFORM,
                Position.beginning(),
                Duration.ofSeconds(1),
                Duration.ofSeconds(10),
                Duration.ofMinutes(5),
                Duration.ofMinutes(5),
                RebalanceListener.NONE,
                ConsumerSettings.DEFAULT);
    }

    /** Like {@link #of}, but subscribes only to the topics whose whole name matches the pattern. */
    public static GroupSettings ofPattern(String group, String pattern) {
        return of(group, pattern).reading(Set.of(), Optional.of(pattern));
    }

    /** Returns a copy that keeps the named topics and subscribes to the topics whose whole name matches the pattern. */
    public GroupSettings withTopicPattern(String pattern) {
        return reading(topics, Optional.of(pattern));
    }

    private GroupSettings reading(Set<String> names, Optional<String> pattern) {
        return new GroupSettings(
                group,
                names,
                pattern,
                instanceId,
                clientId,
                assignor,
                start,
                autoCommitInterval,
                sessionTimeout,
                revocationTimeout,
                pollIntervalMax,
                listener,
                reading);
    }

    public GroupSettings withInstanceId(String id) {
        return new GroupSettings(
                group,
                topics,
                topicPattern,
                Optional.of(id),
                clientId,
                assignor,
                start,
                autoCommitInterval,
                sessionTimeout,
                revocationTimeout,
                pollIntervalMax,
                listener,
                reading);
    }
}
