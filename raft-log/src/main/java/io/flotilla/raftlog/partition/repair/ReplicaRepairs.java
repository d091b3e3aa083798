package io.flotilla.raftlog.partition.repair;

import io.flotilla.raftlog.background.LogThrottle;
import io.flotilla.raftlog.raft.DivergedMember;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.PeerChanges;
import io.flotilla.raftlog.raft.RaftHost;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs replicas whose files are damaged or lost.
 *
 * <ul>
 *   <li>Segments and checkpoint are fetched again from another broker; the replica's Raft log must continue from them.
 *   <li>An {@link IncompleteReplica} fetches only what follows its checkpoint, and quarantines nothing.
 *   <li>A Raft member that has lost its log, vote or configuration leaves its group, so that its earlier votes and
 *       acknowledgments no longer count. It reopens empty, catches up as a learner and is promoted to voter. If its
 *       segments are damaged too, they are fetched while it is out of the group, without a minimum index.
 *   <li>A replica that has diverged from its group rejoins in the same way, and always fetches the group's segments.
 *   <li>A replica that has stopped although its files are intact is reopened; see {@link ReopenAttempts}.
 * </ul>
 *
 * <p>Each attempt is bounded, except for fetching. The owner of the replicas calls {@link #check} periodically.
 *
 * <p>Threading: thread-safe; attempts run on their own threads, one at a time per replica.
 *
 * @param <K> identifies a partition
 */
public final class ReplicaRepairs<K> implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ReplicaRepairs.class);

    /** Concurrent attempts. Each may wait for another broker, and a rejoin is work for the group's leader. */
    private static final int ATTEMPTS_MAX = 4;

    private static final long CLOSE_TIMEOUT_SECONDS = 30;

    /** The progress of a member that leaves and rejoins its group. */
    private enum Stage {
        /** Its removal from the group is not confirmed, or it has not reopened yet. */
        LEAVING,
        /** It is open as a learner. */
        JOINING
    }

    private final BooleanSupplier canFetch;
    private final Object lifecycle;
    private final LongSupplier nanoTime;
    private final ThreadPoolExecutor threads;
    private final Map<K, Stage> rejoining = new ConcurrentHashMap<>();
    private final Set<K> inProgress = ConcurrentHashMap.newKeySet();
    private final Set<K> diverged = ConcurrentHashMap.newKeySet();

    /** For replicas whose last attempt failed. */
    private final Map<K, LogThrottle> throttles = new ConcurrentHashMap<>();

    /** For replicas that have stopped without damage. */
    private final Map<K, ReopenAttempts> reopenings = new ConcurrentHashMap<>();

    private volatile @Nullable RaftHost raft;
    private volatile PeerChanges peers = PeerChanges.NONE;

    /**
     * @param canFetch returns whether there is a source to fetch files from
     * @param lifecycle the lock for opening, closing or removing a replica
     * @param nanoTime a monotonic clock in nanoseconds, which measures how long a replica has waited
     */
    public ReplicaRepairs(BooleanSupplier canFetch, Object lifecycle, LongSupplier nanoTime) {
        this.canFetch = canFetch;
        this.lifecycle = lifecycle;
        this.nanoTime = nanoTime;
        AtomicInteger number = new AtomicInteger();
        // The queue holds each replica once at most.
        this.threads = new ThreadPoolExecutor(
                ATTEMPTS_MAX, ATTEMPTS_MAX, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), task -> {
                    Thread thread = new Thread(task, "flotilla-repair-" + number.getAndIncrement());
                    thread.setDaemon(true);
                    return thread;
                });
        this.threads.allowCoreThreadTimeOut(true);
    }

    /** Enables repairs. */
    public void attach(RaftHost host, PeerChanges changes) {
        raft = host;
        peers = changes;
    }

    /** Records why a replica's member does not open. */
    public void refused(K id, Throwable reason) {
        if (Damage.of(Optional.of(reason)) == Damage.MEMBER) {
            rejoining.putIfAbsent(id, Stage.LEAVING);
        }
    }

    /** Registers a new replica that is open as a learner. */
    public void joining(Repairable<K> replica) {
        rejoining.put(replica.id(), Stage.JOINING);
        check(replica);
    }

    public boolean isRejoining(K id) {
        return rejoining.containsKey(id);
    }

    /** Returns the replicas that rejoin because they have diverged. */
    public Set<K> diverged() {
        return Set.copyOf(diverged);
    }

    /** Discards the state of a replica that was removed. */
    public void forget(K id) {
        rejoining.remove(id);
        throttles.remove(id);
        reopenings.remove(id);
        diverged.remove(id);
    }

    /** Starts a repair if the replica needs one and none is in progress. */
    public void check(Repairable<K> replica) {
        RaftHost host = raft;
        K id = replica.id();
        if (host == null || !needsRepair(replica) || !inProgress.add(id)) {
            return;
        }
        try {
            threads.execute(() -> attempt(replica, host));
        } catch (RejectedExecutionException closed) {
            inProgress.remove(id);
        } catch (Throwable noThread) { // the next check tries again
            inProgress.remove(id);
            logFailure(id, noThread);
        }
    }

    boolean isInProgress(Repairable<K> replica) {
        return inProgress.contains(replica.id());
    }

    private boolean needsRepair(Repairable<K> replica) {
        Stage stage = rejoining.get(replica.id());
        if (stage == Stage.LEAVING
                || (stage == Stage.JOINING && replica.failure().isEmpty())) {
            return true;
        }
        return switch (Damage.of(replica.failure())) {
            case NONE -> false;
            case STOPPED -> isReopeningDue(replica.id());
            case FILES -> canFetch.getAsBoolean();
            case MEMBER -> true;
        };
    }

    @SuppressWarnings("FutureReturnValueIgnored") // its failure is handled
    private void attempt(Repairable<K> replica, RaftHost host) {
        K id = replica.id();
        CompletableFuture<?> fetch = CompletableFuture.completedFuture(null);
        try {
            fetch = repair(replica, host);
            throttles.remove(id);
        } catch (Throwable failure) { // including an Error, or the repair would count as in progress forever
            logFailure(id, failure);
        } finally {
            fetch.whenComplete((done, failure) -> inProgress.remove(id));
        }
    }

    private void logFailure(K id, Throwable failure) {
        long now = nanoTime.getAsLong();
        throttles
                .computeIfAbsent(id, first -> new LogThrottle(now))
                .onFailure(failure.toString(), now)
                .ifPresent(waiting -> log.error(
                        "a replica is not repaired yet, retrying partition={} waitingSeconds={}: {}",
                        id,
                        waiting.toSeconds(),
                        failure.toString(),
                        failure));
    }

    private CompletableFuture<?> repair(Repairable<K> replica, RaftHost host) throws IOException {
        Stage stage = rejoining.get(replica.id());
        if (stage == Stage.JOINING && replica.failure().isEmpty()) {
            becomeVoter(replica, host);
            return CompletableFuture.completedFuture(null);
        }
        if (stage != null) {
            return rejoin(replica, host);
        }
        return switch (Damage.of(replica.failure())) {
            case MEMBER -> rejoin(replica, host);
            case STOPPED -> {
                reopen(replica);
                yield CompletableFuture.completedFuture(null);
            }
            case FILES -> refetch(replica, host);
            case NONE -> CompletableFuture.completedFuture(null); // resolved otherwise while the attempt was queued
        };
    }

    private boolean isReopeningDue(K id) {
        return reopenings.getOrDefault(id, ReopenAttempts.NONE).isDue(nanoTime.getAsLong());
    }

    private void reopen(Repairable<K> replica) throws IOException {
        K id = replica.id();
        ReopenAttempts tries = reopenings.getOrDefault(id, ReopenAttempts.NONE).triedAt(nanoTime.getAsLong());
        reopenings.put(id, tries);
        log.warn(
                "reopening a stopped replica partition={} try={} of {}: {}",
                id,
                tries.tries(),
                ReopenAttempts.TRIES_MAX,
                replica.failure().map(Throwable::toString).orElse(""));
        if (tries.isExhausted()) {
            log.error(
                    "reopening a repeatedly failing replica for the last time; if it stops again,"
                            + " fix the cause and restart the broker partition={}",
                    id);
        }
        replica.reopen();
    }

    private CompletableFuture<?> refetch(Repairable<K> replica, RaftHost host) throws IOException {
        K id = replica.id();
        synchronized (lifecycle) {
            if (!replica.isCurrent()) {
                return CompletableFuture.completedFuture(null);
            }
            host.suspend(replica.groupId()); // closes the remains of its member
        }
        if (replica.failure().orElse(null) instanceof IncompleteReplica incomplete) {
            return replica.fetch(incomplete.minIndex()).thenRun(() -> openRepaired(replica));
        }
        // The Raft log must continue from the fetched checkpoint, which must include all that was durable here.
        long minIndex = Math.max(durablePosition(replica).index(), logStart(replica, host) - 1);
        log.error(
                "refetching a damaged replica partition={} minIndex={}: {}",
                id,
                minIndex,
                replica.failure().map(Throwable::toString).orElse(""));
        return replica.fetch(minIndex).thenRun(() -> openRepaired(replica));
    }

    private long logStart(Repairable<K> replica, RaftHost host) throws IOException {
        try {
            return host.logStart(replica.groupId());
        } catch (IOException unreadable) {
            rejoining.putIfAbsent(replica.id(), Stage.LEAVING); // an unreadable log counts as lost
            throw unreadable;
        }
    }

    /** Returns the position of a replica's checkpoint, or NONE if it is unreadable and so proves nothing. */
    private LogPosition durablePosition(Repairable<K> replica) {
        try {
            return replica.durablePosition();
        } catch (IOException unreadable) {
            log.error(
                    "the checkpoint of a damaged replica cannot be read either partition={}", replica.id(), unreadable);
            return LogPosition.NONE;
        }
    }

    private void openRepaired(Repairable<K> replica) {
        try {
            replica.reopen();
            replica.reloadSettings();
            log.warn("repaired replica partition={}", replica.id());
        } catch (Throwable failure) {
            log.error("a replica was refetched, but cannot be opened partition={}", replica.id(), failure);
        }
    }

    private CompletableFuture<?> rejoin(Repairable<K> replica, RaftHost host) throws IOException {
        K id = replica.id();
        if (rejoining.put(id, Stage.LEAVING) == null || !throttles.containsKey(id)) {
            log.error(
                    "a damaged member is leaving its group to rejoin it partition={}: {}",
                    id,
                    replica.failure().map(Throwable::toString).orElse(""));
        }
        boolean hasDivergedFiles = recordDivergence(replica);
        peers.remove(replica.groupId());
        if (hasDivergedFiles) {
            return replaceDiverged(replica, host);
        }
        try {
            if (!openEmptyMember(replica, host)) {
                return CompletableFuture.completedFuture(null);
            }
        } catch (IOException failure) {
            if (Damage.of(Optional.of(failure)) != Damage.FILES || !canFetch.getAsBoolean()) {
                throw failure;
            }
            log.error("refetching a damaged replica that has left its group partition={}: {}", id, failure.toString());
            return replica.fetch(LogPosition.NONE.index());
        }
        becomeVoter(replica, host);
        return CompletableFuture.completedFuture(null);
    }

    /** Precedes the removal, after which no leader would show the conflict to a replica that restarts. */
    private boolean recordDivergence(Repairable<K> replica) throws IOException {
        synchronized (lifecycle) {
            if (!replica.isCurrent()) {
                return false;
            }
            if (replica.failure().flatMap(DivergedMember::in).isPresent()) {
                replica.markDiverged();
            }
            boolean hasDivergedFiles = replica.hasDivergedFiles();
            if (hasDivergedFiles) {
                diverged.add(replica.id());
            }
            return hasDivergedFiles;
        }
    }

    private CompletableFuture<?> replaceDiverged(Repairable<K> replica, RaftHost host) throws IOException {
        synchronized (lifecycle) {
            if (!replica.isCurrent()) {
                return CompletableFuture.completedFuture(null);
            }
            host.retire(replica.groupId()); // first, or a restart would apply its log to the fetched files
        }
        return replica.fetch(LogPosition.NONE.index());
    }

    /** Returns whether the replica still exists. */
    private boolean openEmptyMember(Repairable<K> replica, RaftHost host) throws IOException {
        K id = replica.id();
        synchronized (lifecycle) {
            if (!replica.isCurrent()) {
                return false;
            }
            host.suspend(replica.groupId());
            replica.rejoin(host);
            rejoining.put(id, Stage.JOINING);
            return true;
        }
    }

    private void becomeVoter(Repairable<K> replica, RaftHost host) throws IOException {
        K id = replica.id();
        peers.add(replica.groupId());
        synchronized (lifecycle) {
            if (replica.isCurrent()) {
                host.rejoined(replica.groupId());
                diverged.remove(id);
                rejoining.remove(id);
                log.warn("a replica's member has joined its group and votes partition={}", id);
            }
        }
    }

    /** Aborts running repairs; they resume after the next start. */
    @Override
    public void close() {
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                log.warn("a repair did not end within {} s", CLOSE_TIMEOUT_SECONDS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
