package io.flotilla.broker.watchdog;

import com.sun.management.ThreadMXBean;
import io.flotilla.broker.health.Alarm;
import io.flotilla.broker.watchdog.ThreadRules.Activity;
import io.flotilla.broker.watchdog.ThreadSampler.Sample;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds stuck threads, even one in a pool whose other threads work. A thread is stuck if it has a task and allocates nothing for
 * many rounds. The JVM counts allocations anyway, and nearly all of the broker's work allocates, however long or starved it is.
 */
final class ThreadCheck {
    /** Background tasks wait for each other and for throttles, so they get this many timeouts. */
    static final int BACKGROUND_FACTOR = 4;

    private final ThreadSampler sampler = new ThreadSampler(ManagementFactory.getPlatformMXBean(ThreadMXBean.class));
    private final Duration interval;
    private Map<Long, Sample> samples = Map.of();
    private Map<Long, Integer> stuckRounds = Map.of();

    /** @param interval between two rounds */
    ThreadCheck(Duration interval) {
        this.interval = interval;
    }

    /** Runs one round over these threads. */
    List<Symptom> check(long[] threadIds) {
        samples = sampler.sample(threadIds);
        // A wait for a future does not show whom it waits for, so nothing else counts while the disk holds a thread.
        boolean diskBlocks = samples.values().stream().anyMatch(sample -> sample.waitsForDisk() && sample.isWatched());
        Map<Long, Integer> counted = new HashMap<>();
        List<Symptom> found = new ArrayList<>();
        samples.forEach((id, sample) -> {
            if (isBlocked(sample)) {
                int rounds = stuckRounds.getOrDefault(id, 0) + (diskBlocks && !sample.waitsForDisk() ? 0 : 1);
                counted.put(id, rounds);
                if (rounds >= Watchdog.ROUNDS * (sample.essential() ? 1 : BACKGROUND_FACTOR)) {
                    found.add(describe(sample, rounds));
                }
            }
        });
        stuckRounds = counted;
        return found;
    }

    void reset() {
        stuckRounds = Map.of();
    }

    /** A thread that waits for a lock is not blocked while the lock's owner is active or waits for the disk. */
    private boolean isBlocked(Sample sample) {
        if (sample.activity() == Activity.IDLE || !sample.isWatched()) {
            return false;
        }
        Sample owner = sample;
        for (int left = samples.size(); owner != null && left > 0; left--) { // the owners form a cycle in a deadlock
            if (owner.isActive() || (owner.waitsForDisk() && !sample.waitsForDisk())) {
                return false;
            }
            owner = samples.get(owner.thread().getLockOwnerId());
        }
        return true;
    }

    private Symptom describe(Sample sample, int rounds) {
        StackTraceElement place = sample.stack().stream()
                .filter(frame -> frame.getModuleName() == null)
                .findFirst()
                .orElse(sample.stack().get(0));
        String message = "thread " + sample.thread().getThreadName() + " has made no progress for "
                + interval.multipliedBy(rounds).toSeconds() + " s in " + place;
        if (!sample.essential()) {
            return new Symptom(new Alarm(Alarm.Kind.BACKGROUND_THREAD_STUCK, message), false);
        }
        return sample.waitsForDisk()
                ? new Symptom(new Alarm(Alarm.Kind.DISK_STALLED, message), false)
                : new Symptom(new Alarm(Alarm.Kind.THREAD_STUCK, message), true);
    }
}
