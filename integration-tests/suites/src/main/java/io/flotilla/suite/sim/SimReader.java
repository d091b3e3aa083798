package io.flotilla.suite.sim;

import io.flotilla.chaos.history.Records;
import io.flotilla.chaos.workload.ValueCodec;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.partition.FetchedBatches;
import io.flotilla.raftlog.partition.Partition;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Reads committed records at random offsets from random replicas, and requests read barriers from leaders.
 *
 * <p>Threading: confined to one thread, except for {@link #readAll}.
 */
final class SimReader {
    private static final int BYTES_MAX = 16 * 1024;
    private static final int PAUSE_MICROS_MAX = 4_000;
    private static final int BARRIER_MILLIS_MAX = 500;

    private final SimPlan plan;
    private final SimCluster cluster;
    private final SimHistory history;
    private final SplittableRandom random;

    SimReader(SimPlan plan, SimCluster cluster, SimHistory history) {
        this.plan = plan;
        this.cluster = cluster;
        this.history = history;
        this.random = new SplittableRandom(plan.seed() * 37);
    }

    /** Reads until {@code ended} is true. */
    void run(BooleanSupplier ended) {
        while (!ended.getAsBoolean()) {
            SimNode node = cluster.node(random.nextInt(1, plan.nodes() + 1));
            try {
                if (random.nextInt(3) == 0) {
                    barrier(node);
                } else {
                    read(node);
                }
            } catch (LogException | CompletionException refused) {
                // The node is not the leader, has failed, or has deleted the offset. Nothing was read.
                LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(PAUSE_MICROS_MAX));
            }
            LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(random.nextInt(PAUSE_MICROS_MAX)));
        }
    }

    private void barrier(SimNode node) {
        Optional<Partition> replica =
                node.replica().filter(found -> found.leadership().ready());
        if (replica.isPresent()) {
            long startNanos = history.nanos();
            replica.get()
                    .readBarrier()
                    .orTimeout(BARRIER_MILLIS_MAX, TimeUnit.MILLISECONDS)
                    .join();
            history.barrierPassed(node.number(), startNanos, replica.get().highWatermark());
        }
    }

    private void read(SimNode node) {
        long startNanos = history.nanos();
        node.withReplica(replica -> {
                    long start = replica.logStartOffset();
                    long end = replica.highWatermark();
                    Records records = new Records();
                    if (start < end) {
                        add(records, replica.read(random.nextLong(start, end), BYTES_MAX), 0);
                    }
                    return records;
                })
                .filter(records -> records.size() > 0)
                .ifPresent(records -> history.read(node.number(), startNanos, records));
    }

    /** Records a node's entire log in the history. */
    void readAll(SimNode node) {
        boolean runs = node.withReplica(replica -> {
                    long start = replica.logStartOffset();
                    long end = replica.highWatermark();
                    Records records = new Records();
                    long next = start;
                    while (next < end) {
                        FetchedBatches fetched = replica.read(next, BYTES_MAX);
                        add(records, fetched, start); // a batch that contains the log start offset is returned whole
                        next = fetched.nextOffset();
                    }
                    history.holds(node.number(), start, next, records);
                    return true;
                })
                .isPresent();
        if (!runs) {
            throw new IllegalStateException("node " + node.number() + " does not run");
        }
    }

    private void add(Records records, FetchedBatches fetched, long offsetMin) {
        ValueCodec valueCodec = new ValueCodec(plan.seed());
        for (RecordBatch batch : RecordBatch.in(fetched.batches())) {
            for (LogRecord found : batch.records()) {
                if (found.offset() >= offsetMin) {
                    valueCodec.add(records, found.offset(), found.timestampMillis(), found.key(), found.value());
                }
            }
        }
    }
}
