package io.flotilla.mirror.copy;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.flotilla.client.MirrorWriter;
import io.flotilla.client.TopicPartition;
import io.flotilla.mirror.compare.Difference;
import io.flotilla.mirror.compare.PartitionComparer;
import io.flotilla.mirror.source.SourceCluster;
import io.flotilla.protocol.record.RecordBatch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares compacted partitions with their source in the background, one at a time. Threading: thread-safe. */
final class Comparisons implements AutoCloseable {
    /** A partition keeps the records that it has read while it waits. */
    static final int QUEUED_MAX = 4;

    private static final Logger LOG = LoggerFactory.getLogger(Comparisons.class);

    private final SourceCluster source;
    private final MirrorWriter target;
    private final Semaphore places = new Semaphore(QUEUED_MAX);
    private final ExecutorService thread = Executors.newSingleThreadExecutor(new ThreadFactoryBuilder()
            .setDaemon(true)
            .setNameFormat("flotilla-mirror-compare")
            .build());

    /** The result of a comparison, and how long it took. */
    record Timed(Optional<Difference> difference, Duration duration) {}

    Comparisons(SourceCluster source, MirrorWriter target) {
        this.source = source;
        this.target = target;
    }

    /** Compares a partition as it would be with these batches. Returns empty if too many are queued. */
    Optional<CompletableFuture<Timed>> submit(TopicPartition partition, List<RecordBatch> pending) {
        return places.tryAcquire()
                ? Optional.of(CompletableFuture.supplyAsync(() -> compare(partition, pending), thread))
                : Optional.empty();
    }

    private Timed compare(TopicPartition partition, List<RecordBatch> pending) {
        long beganNanos = System.nanoTime();
        try (PartitionComparer comparer = new PartitionComparer(source, target, PartitionComparer.KEYS_MAX)) {
            PartitionComparer.Result result = comparer.compare(partition, true, Long.MAX_VALUE, pending);
            Duration duration = Duration.ofNanos(System.nanoTime() - beganNanos);
            LOG.info(
                    "compared with the source, which has compacted records that were not checked yet partition={} records={} millis={}",
                    partition,
                    result.recordCount(),
                    duration.toMillis());
            return new Timed(result.difference(), duration);
        } finally {
            places.release();
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
