package io.flotilla.simulation.year;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import io.flotilla.metadata.TopicConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A topic of one partition and how it is used.
 *
 * @param config its settings at creation
 * @param warmUp the uptime after which its sizes have reached their level
 */
record TopicPlan(String name, Map<String, String> config, Traffic traffic, Content content, Duration warmUp) {
    /** The topic whose retention the workload changes, and which consumer groups read. */
    static final String ALTERED = "altered";

    /** Bursts of batches that are a few seconds apart, with a random pause between two bursts. */
    record Traffic(int burstBatches, Duration pauseMin, Duration pauseMax) {
        static Traffic steady(Duration averagePause) {
            return new Traffic(1, ofSeconds(1), averagePause.multipliedBy(2));
        }

        Duration pauseBefore(long batchNumber, SplittableRandom random) {
            return batchNumber % burstBatches == 0
                    ? Timeline.between(random, pauseMin, pauseMax)
                    : Timeline.between(random, Duration.ZERO, ofSeconds(5));
        }
    }

    enum Content {
        /** Records without keys from one producer. */
        EVENTS,
        /** Records without keys and without timestamps. */
        UNSTAMPED,
        /** Records without keys, each batch from a new producer. */
        NEW_PRODUCERS,
        /** Values and tombstones for a fixed set of keys. */
        FIXED_KEYS,
        /** Keys that are written once and deleted some hours later. */
        TRANSIENT_KEYS
    }

    /** The topics that exist for the whole run. */
    static final List<TopicPlan> PERMANENT = List.of(
            events("minute", "retention.ms=1m", Traffic.steady(ofMinutes(5)), ofHours(6)),
            events("hour", "retention.ms=1h segment.ms=5m", Traffic.steady(ofMinutes(3)), ofHours(6)),
            events("day", "retention.ms=1d segment.ms=1h", Traffic.steady(ofMinutes(1)), ofDays(2)),
            events("defaults", "", Traffic.steady(ofMinutes(3)), ofDays(30)),
            events("month", "retention.ms=30d segment.ms=1d", Traffic.steady(ofMinutes(10)), ofDays(35)),
            events(
                    "bursty",
                    "retention.ms=3d segment.bytes=64KiB",
                    new Traffic(200, ofHours(6), ofDays(2)),
                    ofDays(30)),
            events("nightly", "retention.ms=1h", new Traffic(100, ofHours(23), ofHours(25)), ofDays(20)),
            events("idle", "retention.ms=2d", new Traffic(1, ofDays(1), ofDays(10)), ofDays(45)),
            events(
                    "sized",
                    "retention.ms=-1 retention.bytes=192KiB segment.bytes=64KiB",
                    Traffic.steady(ofMinutes(3)),
                    ofDays(4)),
            events(ALTERED, "retention.ms=5d segment.ms=2h", Traffic.steady(ofMinutes(10)), ofDays(20)),
            steady("unstamped", "retention.ms=2h segment.ms=1h", Content.UNSTAMPED, ofDays(1)),
            steady("producers", "retention.ms=6h segment.ms=1h", Content.NEW_PRODUCERS, ofDays(20)),
            steady(
                    "table",
                    "cleanup.policy=compact segment.ms=3h min.compaction.lag.ms=1h",
                    Content.FIXED_KEYS,
                    ofDays(4)),
            steady(
                    "lagged",
                    "cleanup.policy=compact min.compaction.lag.ms=2d max.compaction.lag.ms=3d delete.retention.ms=2d",
                    Content.FIXED_KEYS,
                    ofDays(20)),
            steady(
                    "sessions",
                    "cleanup.policy=compact max.compaction.lag.ms=1h delete.retention.ms=1h",
                    Content.TRANSIENT_KEYS,
                    ofDays(2)),
            steady(
                    "cache",
                    "cleanup.policy=compact,delete retention.ms=1d segment.ms=2h",
                    Content.FIXED_KEYS,
                    ofDays(4)),
            events(
                    "tiered",
                    "retention.ms=10d segment.ms=1h remote.storage.enable=true local.retention.ms=1d",
                    Traffic.steady(ofMinutes(10)),
                    ofDays(15)));

    /** Returns the plan of a topic that is deleted again soon. */
    static TopicPlan temporary(String name) {
        return events(name, "", Traffic.steady(ofMinutes(30)), Duration.ZERO);
    }

    private static TopicPlan events(String name, String config, Traffic traffic, Duration warmUp) {
        return new TopicPlan(name, parse(config), traffic, Content.EVENTS, warmUp);
    }

    static TopicPlan steady(String name, String config, Content content, Duration warmUp) {
        return new TopicPlan(name, parse(config), Traffic.steady(ofMinutes(5)), content, warmUp);
    }

    private static Map<String, String> parse(String config) {
        Map<String, String> settings = new TreeMap<>();
        for (String setting : config.split(" ", -1)) {
            int equals = setting.indexOf('=');
            if (equals > 0) {
                String key = setting.substring(0, equals);
                String text = setting.substring(equals + 1);
                settings.put(
                        key,
                        TopicConfig.ofKey(key)
                                .map(known -> known.normalize(text))
                                .orElse(text));
            }
        }
        return settings;
    }
}
