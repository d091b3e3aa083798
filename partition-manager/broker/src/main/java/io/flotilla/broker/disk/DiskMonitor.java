package io.flotilla.broker.disk;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.ReplicaStatistics;
import io.flotilla.raftlog.partition.repair.IncompleteReplica;
import io.flotilla.raftlog.partition.replica.PartitionHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors the disk of the data directory.
 *
 * <ul>
 *   <li>With less free space than the reserve, this broker's leaders refuse appends, and the cluster is notified so that other
 *       brokers take over. Reads continue.
 *   <li>With less than half the reserve, partition replicas are paused, which leaves the rest for the metadata and for
 *       checkpoints; see {@link PauseExemptions} for the exceptions. Both states end automatically when space is freed.
 *   <li>A replica whose files are damaged or lost is repaired from other brokers.
 *   <li>After a replica has failed, the disk is probed. An unwritable disk or a failed metadata replica is fatal for the broker,
 *       which could no longer keep its guarantees.
 * </ul>
 *
 * <p>Threading: {@link #refusal} may be called by any thread; everything else runs on the monitor's own thread.
 */
public final class DiskMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskMonitor.class);

    private static final long MIB = 1 << 20;

    /** The longest interval while replicas run on a critically full disk. */
    private static final long CRITICAL_INTERVAL_MILLIS = 100;

    private final Path directory;
    private final long reserveBytes;
    private final Duration interval;
    private final PartitionHost partitions;
    private final PauseExemptions exemptions;
    private final Supplier<Optional<Throwable>> metadataFailure;
    private final Consumer<Boolean> full;
    private final Consumer<Throwable> fatal;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final Thread watcher;

    /** Failures that were already investigated, kept for as long as a replica refers to them. */
    private final Set<Throwable> investigated = Collections.newSetFromMap(new WeakHashMap<>());

    private volatile SpaceLevel level = SpaceLevel.ENOUGH;
    private volatile long freeBytes = Long.MAX_VALUE;
    private boolean hasExemptReplicas;

    private DiskMonitor(
            Path directory,
            long reserveBytes,
            Duration interval,
            PartitionHost partitions,
            Predicate<PartitionId> neededForQuorum,
            Supplier<Optional<Throwable>> metadataFailure,
            Consumer<Boolean> full,
            Consumer<Throwable> fatal) {
        this.directory = directory;
        this.reserveBytes = reserveBytes;
        this.interval = interval;
        this.partitions = partitions;
        this.exemptions = new PauseExemptions(reserveBytes, neededForQuorum);
        this.metadataFailure = metadataFailure;
        this.full = full;
        this.fatal = fatal;
        this.watcher = new Thread(this::watch, "disk-monitor");
        this.watcher.setDaemon(true);
    }

    /**
     * Starts monitoring.
     *
     * @param reserveBytes free space that must remain, 0 for none
     * @param interval between two checks
     * @param neededForQuorum returns whether a partition depends on this broker's replica
     * @param metadataFailure returns why the local metadata replica has stopped, if it has
     * @param full called at each check with whether free space is below the reserve; must return at once
     * @param fatal called once, on the monitor's thread, when this broker must stop
     */
    public static DiskMonitor start(
            Path directory,
            long reserveBytes,
            Duration interval,
            PartitionHost partitions,
            Predicate<PartitionId> neededForQuorum,
            Supplier<Optional<Throwable>> metadataFailure,
            Consumer<Boolean> full,
            Consumer<Throwable> fatal) {
        DiskMonitor monitor = new DiskMonitor(
                directory, reserveBytes, interval, partitions, neededForQuorum, metadataFailure, full, fatal);
        monitor.watcher.start();
        return monitor;
    }

    /** Returns why appends are refused at the moment, if they are. */
    public Optional<Refused> refusal() {
        if (level == SpaceLevel.ENOUGH) {
            return Optional.empty();
        }
        long free = freeBytes / MIB;
        long reserve = reserveBytes / MIB;
        return Optional.of(new Refused(
                ErrorCode.DISK_FULL,
                "the leader's disk has " + free + " MiB left, less than the reserve of " + reserve
                        + " MiB; free some space, shorten retention, or lower disk.reserve.bytes;"
                        + " appends resume automatically",
                Map.of("free_mib", Long.toString(free), "reserve_mib", Long.toString(reserve))));
    }

    /** Returns how full the disk was at the last check. */
    public SpaceLevel level() {
        return level;
    }

    private void watch() {
        try {
            do {
                Optional<Throwable> reason = check();
                if (reason.isPresent()) {
                    fatal.accept(reason.get());
                    return;
                }
            } while (!stop.await(intervalMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error bug) { // the broker must not continue unmonitored
            fatal.accept(bug);
        }
    }

    private long intervalMillis() {
        return hasExemptReplicas ? Math.min(interval.toMillis(), CRITICAL_INTERVAL_MILLIS) : interval.toMillis();
    }

    /** Runs one check, and returns why the broker must stop, if it must. */
    private Optional<Throwable> check() {
        try {
            freeBytes = Files.getFileStore(directory).getUsableSpace();
        } catch (IOException unreadable) {
            return Optional.of(
                    new IOException("cannot determine the free space on the disk of " + directory, unreadable));
        }
        SpaceLevel before = level;
        level = before.next(freeBytes, reserveBytes);
        if (level != before) {
            LOG.warn(
                    "disk space changed level={} free={} reserve={} directory={}",
                    level,
                    freeBytes,
                    reserveBytes,
                    directory);
        }
        full.accept(level != SpaceLevel.ENOUGH);
        hasExemptReplicas = false;
        if (level == SpaceLevel.CRITICAL) {
            pauseReplicas();
            reopenExemptReplicas();
        } else {
            exemptions.reset();
            reopenReplicas();
        }
        repairReplicas();
        return checkFailures();
    }

    private void repairReplicas() {
        for (Partition partition : partitions.unhealthy()) {
            partitions.repair(partition.id());
        }
    }

    private void pauseReplicas() {
        List<ReplicaStatistics> all = partitions.statistics();
        exemptions.retainOnly(all.stream().map(ReplicaStatistics::id).collect(Collectors.toSet()));
        List<ReplicaStatistics> open = all.stream()
                .filter(partition -> partition.failure().isEmpty())
                // Followers first: leaders have refused appends for a while, so only the others grow.
                .sorted(Comparator.comparing(partition -> partition.leadership().isLeader()))
                .toList();
        for (ReplicaStatistics partition : open) {
            if (exemptions.mayStayOpen(partition.id(), partition.logBytes(), freeBytes)) {
                hasExemptReplicas = true;
                continue;
            }
            try {
                partitions.pause(partition.id(), new NoSpaceException(freeBytes));
            } catch (IOException failure) {
                LOG.error("cannot pause replica partition={}", partition.id(), failure);
            }
        }
    }

    /** Returns after a short time, because the reopened replicas may be growing. */
    private void reopenExemptReplicas() {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CRITICAL_INTERVAL_MILLIS);
        for (Partition partition : partitions.unhealthy()) {
            if (partition.failure().filter(NoSpaceException::isCauseOf).isPresent()
                    && exemptions.mayReopen(partition.id(), freeBytes)) {
                hasExemptReplicas = true;
                reopen(partition.id());
                if (System.nanoTime() - deadlineNanos > 0) {
                    return;
                }
            }
        }
    }

    private void reopenReplicas() {
        for (Partition partition : partitions.unhealthy()) {
            if (partition.failure().filter(NoSpaceException::isCauseOf).isPresent()) {
                reopen(partition.id());
            }
        }
    }

    private void reopen(PartitionId id) {
        try {
            partitions.reopen(id);
        } catch (IOException failure) {
            exemptions.revoke(id);
            LOG.error("cannot reopen replica partition={}", id, failure);
        }
    }

    private Optional<Throwable> checkFailures() {
        Optional<Throwable> ofMetadata = metadataFailure.get();
        if (ofMetadata.isPresent()) {
            return Optional.of(
                    new IOException("this broker's replica of the cluster's metadata has failed", ofMetadata.get()));
        }
        boolean hasNewFailure = false;
        for (Partition partition : partitions.unhealthy()) {
            Optional<Throwable> failure = partition
                    .failure()
                    .filter(cause -> !NoSpaceException.isCauseOf(cause) && !(cause instanceof IncompleteReplica));
            hasNewFailure |= failure.isPresent() && investigated.add(failure.get());
        }
        return hasNewFailure ? probe() : Optional.empty();
    }

    private Optional<Throwable> probe() {
        try {
            DiskProbe.check(directory);
            return Optional.empty();
        } catch (IOException bad) {
            return Optional.of(new IOException("the disk of " + directory + " cannot be written", bad));
        }
    }

    @Override
    public void close() {
        stop.countDown();
        if (Thread.currentThread() == watcher) {
            return; // called by the fatal handler, after which the thread ends
        }
        try {
            watcher.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
