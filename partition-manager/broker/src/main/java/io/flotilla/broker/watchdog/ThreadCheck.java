package io.flotilla.broker.watchdog;

import com.sun.management.ThreadMXBean;
import io.flotilla.broker.health.Alarm;
import io.flotilla.broker.watchdog.ThreadRules.Activity;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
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

    private final ThreadMXBean jvm = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    private final Duration interval;
    private Map<Long, Sample> samples = Map.of();
    private Map<Long, Integer> stuckRounds = Map.of();

    /** @param advanced whether the thread has made progress since the previous round */
    private record Sample(
            ThreadInfo thread,
            boolean essential,
            Activity activity,
            long cpuNanos,
            long allocatedBytes,
            boolean advanced) {
        List<StackTraceElement> stack() {
            return List.of(thread.getStackTrace());
        }

        boolean isWatched() {
            return essential || ThreadRules.runsTask(stack());
        }

        boolean isActive() {
            return advanced || activity == Activity.EXPECTED_WAIT;
        }

        boolean waitsForDisk() {
            return !advanced && activity == Activity.FILE_IO;
        }
    }

    /** @param interval between two rounds */
    ThreadCheck(Duration interval) {
        this.interval = interval;
    }

    /** Runs one round over these threads. */
    List<Symptom> check(long[] threadIds) {
        samples = sample(threadIds);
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

    /** Stacks need a safepoint, so those of threads that have stayed idle are not taken again. */
    private Map<Long, Sample> sample(long[] ids) {
        Map<Long, Sample> next = new HashMap<>();
        Map<Long, Long> cpuNanos = new HashMap<>();
        for (long id : ids) {
            Sample before = samples.get(id);
            long nanos = jvm.getThreadCpuTime(id); // before the stack, so that a task that starts in between is noticed
            if (before != null
                    && before.activity() == Activity.IDLE
                    && !before.advanced()
                    && before.cpuNanos() == nanos
                    && before.allocatedBytes() == jvm.getThreadAllocatedBytes(id)) {
                next.put(id, before);
            } else {
                cpuNanos.put(id, nanos);
            }
        }
        long[] changed = cpuNanos.keySet().stream().mapToLong(Long::longValue).toArray();
        for (ThreadInfo thread : jvm.getThreadInfo(changed, Integer.MAX_VALUE)) {
            if (thread != null) {
                next.put(thread.getThreadId(), sample(thread, cpuNanos.getOrDefault(thread.getThreadId(), 0L)));
            }
        }
        return next;
    }

    private Sample sample(ThreadInfo thread, long cpuNanos) {
        Sample before = samples.get(thread.getThreadId());
        List<StackTraceElement> stack = List.of(thread.getStackTrace());
        Activity activity = ThreadRules.activity(stack);
        boolean essential = ThreadRules.isEssential(thread.getThreadName());
        long allocatedBytes = jvm.getThreadAllocatedBytes(thread.getThreadId());
        boolean advanced;
        if (before == null || allocatedBytes < 0) {
            advanced = true;
        } else if (essential && activity == Activity.SLEEP) {
            advanced = !stack.equals(before.stack());
        } else {
            // A checksum or a copy can run for long in one buffer. A wait for a monitor also uses some CPU time.
            boolean cpuCounts = (!essential || activity == Activity.FILE_IO || activity == Activity.COMPUTATION)
                    && thread.getThreadState() != Thread.State.BLOCKED;
            advanced = allocatedBytes != before.allocatedBytes() || (cpuCounts && cpuNanos != before.cpuNanos());
        }
        return new Sample(thread, essential, activity, cpuNanos, allocatedBytes, advanced);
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
