package io.flotilla.raftlog.partition.replica;

import io.flotilla.raftlog.archive.ArchivedLog;
import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.rules.RetentionSettings;
import io.flotilla.raftlog.partition.rules.TieringSettings;
import io.flotilla.raftlog.segment.LogEnd;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically checks the partitions that this broker leads, and advances their log start offsets and local start offsets as their retention
 * settings require. One proposal is in flight at a time; a failed one is retried at the next check.
 *
 * <p>Threading: runs on its own thread; any thread may call {@link #close}.
 */
final class RetentionLoop implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RetentionLoop.class);

    /** The longest wait for a proposal, so that a partition without a quorum does not delay the others. */
    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(10);

    private final Supplier<Collection<PartitionReplica>> replicas;
    private final Function<PartitionId, Optional<RetentionSettings>> settings;
    private final Function<PartitionId, TieringSettings> tiering;
    private final SteadyClock clock;
    private final ScheduledThreadPoolExecutor thread;

    /** @param settings a partition's retention; empty, for an unknown partition, retains everything */
    RetentionLoop(
            Supplier<Collection<PartitionReplica>> replicas,
            Function<PartitionId, Optional<RetentionSettings>> settings,
            Function<PartitionId, TieringSettings> tiering,
            SteadyClock clock) {
        this.replicas = replicas;
        this.settings = settings;
        this.tiering = tiering;
        this.clock = clock;
        this.thread = new ScheduledThreadPoolExecutor(1, task -> {
            Thread made = new Thread(task, "flotilla-retention");
            made.setDaemon(true);
            return made;
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // ends with the thread
    void start(Duration interval) {
        BackgroundTask task = new BackgroundTask("checking for segments to delete", this::check);
        thread.scheduleWithFixedDelay(task, interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Checks all partitions once. */
    void check() {
        for (PartitionReplica replica : replicas.get()) {
            if (thread.isShutdown()) {
                return;
            }
            try {
                check(replica);
            } catch (RuntimeException failed) { // one partition's failure must not delay the next
                log.warn("could not apply retention, trying again later partition={}", replica.id(), failed);
            }
        }
    }

    private void check(PartitionReplica replica) {
        Optional<RetentionSettings> keep = settings.apply(replica.id());
        if (keep.isEmpty() || !replica.leadership().ready() || replica.hasFailed()) {
            return;
        }
        long before = replica.logStartOffset();
        long nowMillis = clock.millis(); // read for each partition, since an earlier one may have delayed the check
        long wallMillis = clock.toWallMillis(nowMillis);
        TieringSettings tiers = tiering.apply(replica.id());
        long wanted = Math.max(
                replica.tiered().retainedFrom(keep.get(), nowMillis, wallMillis),
                tiers.deletesRemote() ? replica.archived().localStartOffset() : 0);
        if (wanted > before || replica.applied().needsNewTimestamp(nowMillis)) { // the entry also carries a timestamp
            await(replica, replica.advanceLogStart(wanted));
            long start = replica.logStartOffset();
            if (start > before) {
                log.info("trimmed by retention partition={} logStartOffset={} before={}", replica.id(), start, before);
            }
        }
        tiers.local()
                .ifPresent(local -> trimFiles(replica, replica.applied().retainedFrom(local, nowMillis, wallMillis)));
    }

    /** As in Kafka, an expired active segment rolls, so that it can be archived and deleted. */
    private static void trimFiles(PartitionReplica replica, long wanted) {
        ArchivedLog archive = replica.archived();
        long offset = Math.min(wanted, archive.endOffset());
        if (offset > Math.max(archive.localStartOffset(), archive.startOffset())) {
            await(
                    replica,
                    replica.proposer()
                            .advanceLocalStart(offset, replica.applied().maxTimestampBefore(offset)));
        }
        LogEnd end = replica.applied().end();
        if (wanted == end.endOffset() && end.activeBytes() > 0) {
            await(replica, replica.proposer().rollSegment(end.activeBase()));
        }
    }

    private static void await(PartitionReplica replica, CompletableFuture<?> proposal) {
        try {
            proposal.get(COMMIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            log.info("retention is postponed partition={}: {}", replica.id(), String.valueOf(failed.getCause()));
        } catch (TimeoutException late) {
            log.info("retention was not committed within {} partition={}", COMMIT_TIMEOUT, replica.id());
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
