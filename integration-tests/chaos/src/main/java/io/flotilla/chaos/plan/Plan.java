package io.flotilla.chaos.plan;

import java.util.List;

/**
 * All faults that a run injects, and their timing.
 *
 * @param seed     from which it was drawn
 * @param name     of the scenario it follows, or {@code random}
 * @param brokers  that it was made for
 * @param settleMillis the time before the first episode
 * @param episodes in the order of time; none for a run without faults
 * @param minMillis the run lasts at least so long, whatever the episodes take
 * @param lastStartMillis the latest start of an episode, since the run's first step; an episode that is delayed beyond
 *     it is omitted. 0 for a scenario, which omits none
 */
public record Plan(
        long seed,
        String name,
        int brokers,
        long settleMillis,
        List<Episode> episodes,
        long minMillis,
        long lastStartMillis) {
    public Plan {
        episodes = List.copyOf(episodes);
    }

    /** Creates a plan that runs all its episodes, however long they take. */
    public Plan(long seed, String name, int brokers, long settleMillis, List<Episode> episodes, long minMillis) {
        this(seed, name, brokers, settleMillis, episodes, minMillis, 0);
    }

    /** Whether an episode may still begin, so long after the run's first step. */
    public boolean mayBeginAt(long millis) {
        return lastStartMillis == 0 || millis <= lastStartMillis;
    }

    /** When the last episode's quiet ends, in milliseconds since the run's first step. */
    public long lengthMillis() {
        long end = episodes.stream().mapToLong(Episode::endMillis).max().orElse(0);
        return Math.max(minMillis, end);
    }
}
