package io.flotilla.manager;

import io.flotilla.raftlog.partition.PartitionId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes changes to replicas, a bounded number per step. A failed change is retried after its own backoff, so that it
 * delays no other.
 *
 * <p>Threading: not thread-safe; the owner runs one step at a time.
 */
final class ReplicaChanges {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaChanges.class);

    private final int perStepMax;
    private final ReplicaReconcilerSettings settings;
    private final Map<PartitionId, Failure> failures = new ConcurrentHashMap<>();
    private final Executor threads;

    /**
     * @param perStepMax changes of one step, 1 or more
     * @param threads runs them; a step waits for all
     */
    ReplicaChanges(int perStepMax, ReplicaReconcilerSettings settings, Executor threads) {
        this.threads = threads;
        this.perStepMax = perStepMax;
        this.settings = settings;
    }

    /** A change to one replica, with its name for the log. */
    record Change(String verb, PartitionId id, Action action) {}

    /** The body of a change. */
    interface Action {
        void run() throws IOException;
    }

    private record Failure(int count, long retryAtMillis) {}

    /**
     * Executes the first changes that are due.
     *
     * @param changes all pending changes; the failures of any others are discarded
     * @param nowMillis from a monotonic clock
     * @return milliseconds until the next step has work, 0 if there is more now
     */
    long execute(List<Change> changes, long nowMillis) {
        forgetFailuresExceptOf(changes);
        List<Change> due = changes.stream()
                .filter(change -> !isPaused(change.id, nowMillis))
                .toList();
        List<CompletableFuture<Void>> running = new ArrayList<>();
        try {
            due.stream()
                    .limit(perStepMax)
                    .forEach(change ->
                            running.add(CompletableFuture.runAsync(() -> execute(change, nowMillis), threads)));
        } finally { // the next step must not overlap these, even if a thread could not start
            CompletableFuture.allOf(running.toArray(CompletableFuture[]::new)).join();
        }
        if (due.size() > perStepMax) {
            return 0;
        }
        return failures.values().stream()
                .mapToLong(failure -> Math.max(1, failure.retryAtMillis - nowMillis))
                .reduce(settings.interval().toMillis(), Math::min);
    }

    /** Whether the last attempt at this replica's change failed. */
    boolean hasFailed(PartitionId id) {
        return failures.containsKey(id);
    }

    private boolean isPaused(PartitionId id, long nowMillis) {
        Failure failure = failures.get(id);
        return failure != null && failure.retryAtMillis > nowMillis;
    }

    private void execute(Change change, long nowMillis) {
        try {
            change.action.run();
            failures.remove(change.id);
            LOG.debug("replica changed change={} partition={}", change.verb, change.id);
        } catch (IOException | RuntimeException failed) { // one replica's failure must not delay the next
            Failure before = failures.get(change.id);
            int count = before == null ? 1 : before.count + 1;
            long pauseMillis = settings.backoff().pauseMillis(count);
            failures.put(change.id, new Failure(count, nowMillis + pauseMillis));
            LOG.warn(
                    "could not {} replica partition={} attempt={}, next attempt in {} ms",
                    change.verb,
                    change.id,
                    count,
                    pauseMillis,
                    failed);
        }
    }

    private void forgetFailuresExceptOf(List<Change> changes) {
        Set<PartitionId> wanted = new HashSet<>();
        changes.forEach(change -> wanted.add(change.id));
        failures.keySet().retainAll(wanted);
    }
}
