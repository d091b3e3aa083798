package io.flotilla.suite.pairs;

import io.flotilla.chaos.history.PartitionName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** Decides from a seed which partition of a trial has which event, and how long before the fault. */
final class Schedule {
    /**
     * Each event gets one delay from each interval between these fractions of the longest delay, because the narrow
     * race windows come soon after an event. All events share their last delay, which sets the length of the trial.
     */
    private static final List<Double> DELAY_BOUNDS = List.of(0.0, 0.02, 0.15, 0.45, 1.0);

    /** A shorter delay leaves no time to write enough for a purge. */
    private static final Duration PURGE_TIME = Duration.ofSeconds(8);

    /**
     * One partition's event.
     *
     * @param delay   from the event to the fault
     * @param variant 0 or more; chooses among the brokers, and whether a voter is added or removed
     */
    record Step(PairEvent event, PartitionName place, Duration delay, int variant) {
        /** Whether the event's configuration entry is also purged before the fault. */
        boolean isFollowedByPurge() {
            return event.writesConfiguration() && delay.compareTo(PURGE_TIME) >= 0;
        }
    }

    private Schedule() {}

    /** Compactions get the partitions of {@link CompactedTopic}, all other events those of {@link PairsScenario#TOPIC}. */
    static List<Step> draw(long seed, Set<PairEvent> events, Duration delayMax) {
        SplittableRandom random = new SplittableRandom(seed);
        int lastRange = DELAY_BOUNDS.size() - 1;
        double lastShare = shareIn(lastRange, random);
        Map<String, Integer> partitionCounts = new HashMap<>();
        List<Step> steps = new ArrayList<>();
        for (PairEvent event : new TreeSet<>(events)) {
            String topic = event == PairEvent.COMPACTION ? CompactedTopic.NAME : PairsScenario.TOPIC;
            int firstVariant = random.nextInt(6);
            for (int range = 1; range <= lastRange; range++) {
                double share = range == lastRange ? lastShare : shareIn(range, random);
                PartitionName place = new PartitionName(topic, partitionCounts.merge(topic, 1, Integer::sum) - 1);
                steps.add(new Step(
                        event, place, Duration.ofMillis((long) (share * delayMax.toMillis())), firstVariant + range));
            }
        }
        return steps;
    }

    private static double shareIn(int range, SplittableRandom random) {
        return random.nextDouble(DELAY_BOUNDS.get(range - 1), DELAY_BOUNDS.get(range));
    }

    /** The number of partitions that a topic needs: 1 or more. */
    static int partitionCount(List<Step> steps, String topic) {
        return Math.max(1, (int) steps.stream()
                .filter(step -> step.place().topic().equals(topic))
                .count());
    }
}
