package io.flotilla.broker.watchdog;

import com.sun.management.ThreadMXBean;
import io.flotilla.broker.watchdog.ThreadRules.Activity;
import java.lang.management.ThreadInfo;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds out what threads do, and whether they make progress. Reading a stack stops all threads at a safepoint, so it is left out
 * for a thread that allocates, waits for a task, or has not run since its stack was read. The stacks of background threads
 * can wait for up to one timeout.
 *
 * <p>Threading: not thread-safe.
 */
final class ThreadSampler {
    private final ThreadMXBean jvm;

    /** By thread: the object on which it waited for a task when its stack last showed that. A pool's threads share it. */
    private final Map<Long, String> idleLocks = new HashMap<>();

    private Map<Long, Sample> samples = Map.of();
    private long round;

    /**
     * @param stack empty if it was not read
     * @param advanced whether the thread has made progress since the previous round
     */
    record Sample(
            ThreadInfo thread,
            List<StackTraceElement> stack,
            boolean essential,
            Activity activity,
            long cpuNanos,
            long allocatedBytes,
            boolean advanced) {
        boolean isWatched() {
            return essential || ThreadRules.runsTask(stack);
        }

        boolean mayBeStuck() {
            boolean maySleep = thread.getThreadState() == Thread.State.TIMED_WAITING && thread.getLockName() == null;
            return activity != Activity.IDLE && (!advanced || (essential && maySleep));
        }

        boolean isActive() {
            return advanced || activity == Activity.EXPECTED_WAIT;
        }

        boolean waitsForDisk() {
            return !advanced && activity == Activity.FILE_IO;
        }
    }

    ThreadSampler(ThreadMXBean jvm) {
        this.jvm = jvm;
    }

    /** Runs one round, and returns the samples of the threads that are alive, by id. */
    Map<Long, Sample> sample(long[] ids) {
        // Before the states and stacks, so that a task that starts in between is noticed in the next round.
        long[] cpuNanos = jvm.getThreadCpuTime(ids);
        long[] allocatedBytes = jvm.getThreadAllocatedBytes(ids);
        ThreadInfo[] threads = jvm.getThreadInfo(ids, 0);
        Set<String> idle = new HashSet<>(idleLocks.values());
        Map<Long, Sample> next = new HashMap<>();
        for (int i = 0; i < ids.length; i++) {
            if (threads[i] != null) {
                next.put(ids[i], withoutSafepoint(threads[i], cpuNanos[i], allocatedBytes[i], idle));
            }
        }
        if (++round % Watchdog.ROUNDS == 0 || next.values().stream().anyMatch(this::isUrgent)) {
            addStacks(next);
        }
        idleLocks.keySet().retainAll(next.keySet());
        samples = next;
        return next;
    }

    private Sample withoutSafepoint(ThreadInfo thread, long cpuNanos, long allocatedBytes, Set<String> idle) {
        Sample before = samples.get(thread.getThreadId());
        boolean essential = (before != null && before.thread().getThreadName().equals(thread.getThreadName()))
                ? before.essential()
                : ThreadRules.isEssential(thread.getThreadName());
        boolean advanced = before == null || allocatedBytes < 0 || allocatedBytes != before.allocatedBytes();
        boolean isIdle = waitsOnObject(thread) && idle.contains(thread.getLockName());
        if (before != null && !advanced) {
            if (cpuNanos != before.cpuNanos()) {
                isIdle |= before.activity() == Activity.IDLE && thread.isInNative(); // a selector has timed out
            } else if (!before.stack().isEmpty()) {
                return new Sample(
                        thread, before.stack(), essential, before.activity(), cpuNanos, allocatedBytes, false);
            }
        }
        return new Sample(
                thread,
                List.of(),
                essential,
                isIdle ? Activity.IDLE : Activity.TASK,
                cpuNanos,
                allocatedBytes,
                advanced);
    }

    /** Returns whether a thread may be stuck, and is essential or had a task in the previous round. */
    private boolean isUrgent(Sample sample) {
        Sample before = samples.getOrDefault(sample.thread().getThreadId(), sample);
        return sample.mayBeStuck()
                && (sample.essential() || (sample.stack().isEmpty() && before.mayBeStuck() && before.isWatched()));
    }

    private void addStacks(Map<Long, Sample> next) {
        long[] ids = next.values().stream()
                .filter(sample -> sample.mayBeStuck() && sample.stack().isEmpty())
                .mapToLong(sample -> sample.thread().getThreadId())
                .toArray();
        if (ids.length == 0) {
            return;
        }
        ThreadInfo[] threads = jvm.getThreadInfo(ids, Integer.MAX_VALUE);
        for (int i = 0; i < ids.length; i++) {
            ThreadInfo thread = threads[i];
            next.computeIfPresent(ids[i], (id, sample) -> thread == null ? null : withStack(sample, thread));
        }
    }

    private Sample withStack(Sample sample, ThreadInfo thread) {
        Sample before = samples.get(thread.getThreadId());
        List<StackTraceElement> stack = List.of(thread.getStackTrace());
        Activity activity = ThreadRules.activity(stack);
        if (activity == Activity.IDLE && waitsOnObject(thread)) {
            idleLocks.put(thread.getThreadId(), thread.getLockName());
        }
        boolean advanced;
        if (before == null) {
            advanced = true;
        } else if (sample.essential() && activity == Activity.SLEEP) {
            advanced = !stack.equals(before.stack());
        } else {
            // A checksum or a copy can run for long in one buffer. A wait for a monitor also uses some CPU time.
            boolean cpuCounts =
                    (!sample.essential() || activity == Activity.FILE_IO || activity == Activity.COMPUTATION)
                            && thread.getThreadState() != Thread.State.BLOCKED;
            advanced = sample.advanced() || (cpuCounts && sample.cpuNanos() != before.cpuNanos());
        }
        return new Sample(
                thread, stack, sample.essential(), activity, sample.cpuNanos(), sample.allocatedBytes(), advanced);
    }

    /** Returns whether a thread waits for a signal, rather than for a lock that another thread holds. */
    private static boolean waitsOnObject(ThreadInfo thread) {
        return thread.getLockName() != null
                && thread.getLockOwnerId() < 0
                && thread.getThreadState() != Thread.State.BLOCKED;
    }
}
