package io.flotilla.chaos.workload;

import java.time.Duration;

/**
 * The consumer group of W3.
 *
 * @param sessionTimeout  silence after which a member counts as gone
 * @param pollIntervalMax time without a poll after which it does
 * @param commitsSynchronously whether members wait for every commit, so that a rebalance redelivers nothing
 */
record GroupOptions(
        String group, Topic topic, Duration sessionTimeout, Duration pollIntervalMax, boolean commitsSynchronously) {
    GroupOptions(String group, Topic topic) {
        this(group, topic, Duration.ofSeconds(6), Duration.ofSeconds(5), false);
    }
}
