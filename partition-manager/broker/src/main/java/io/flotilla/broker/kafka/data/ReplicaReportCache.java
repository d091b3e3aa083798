package io.flotilla.broker.kafka.data;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.broker.health.ReplicaReports;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Caches replica reports for Kafka's metadata requests. Clients send these often and route by them, so a topic's reports are
 * reused for a second, and a slow broker is neither waited for nor considered dead.
 *
 * <p>Threading: safe for all threads.
 */
public final class ReplicaReportCache {
    static final Duration AGE_MAX = Duration.ofSeconds(1);

    /** A survey of at least this many partitions is reused for a second for each multiple, up to {@link #REUSE_MAX}. */
    static final int LARGE_SURVEY_PARTITIONS = 2_000;

    static final Duration REUSE_MAX = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofMillis(300);

    /** Asks the brokers. */
    public interface Source {
        CompletableFuture<ReplicaReports> ask(MetadataImage image, List<Topic> topics, Duration timeout);
    }

    /** The reports for the partitions of the requested topics. */
    interface ByPartition {
        ReplicaReports of(String topic, PartitionAssignment partition);
    }

    private record Entry(Topic topic, long askedNanos, long reuseNanos, CompletableFuture<ReplicaReports> reports) {
        boolean isRecent(long nowNanos) {
            return nowNanos - askedNanos < AGE_MAX.toNanos();
        }

        boolean isReusable(long nowNanos) {
            return nowNanos - askedNanos < reuseNanos;
        }

        ReplicaReports reportsOf(PartitionAssignment partition) {
            boolean unchanged = partition.partition() < topic.partitions().size()
                    && topic.partitions().get(partition.partition()).equals(partition);
            return unchanged ? reports.join() : ReplicaReports.NONE;
        }
    }

    private final Source source;
    private final LongSupplier nanoTime;

    /** At most one entry for each topic that was asked for within {@link #REUSE_MAX} of the last request. */
    @GuardedBy("this")
    private final Map<UUID, Entry> entries = new HashMap<>();

    public ReplicaReportCache(Source source, LongSupplier nanoTime) {
        this.source = source;
        this.nanoTime = nanoTime;
    }

    /** The reports by topic name. Reports from before a topic's last change are not used: they would deny its new leaders. */
    CompletableFuture<Map<String, ReplicaReports>> of(MetadataImage image, List<Topic> topics) {
        return load(image, topics, false).thenApply(loaded -> {
            Map<String, ReplicaReports> reports = new HashMap<>();
            loaded.forEach((name, entry) -> reports.put(name, entry.reports().join()));
            return reports;
        });
    }

    /**
     * As {@link #of}, but the reports of a large survey are reused for longer, for the partitions that have not changed. During a
     * failover clients ask continuously and the topics keep changing, so new surveys would delay the elections.
     */
    CompletableFuture<ByPartition> byPartition(MetadataImage image, List<Topic> topics) {
        return load(image, topics, true)
                .thenApply(loaded ->
                        (topic, partition) -> requireNonNull(loaded.get(topic)).reportsOf(partition));
    }

    private synchronized CompletableFuture<Map<String, Entry>> load(
            MetadataImage image, List<Topic> topics, boolean reusesLargeSurveys) {
        long now = nanoTime.getAsLong();
        entries.values().removeIf(entry -> !entry.isRecent(now) && !entry.isReusable(now));
        Map<String, Entry> wanted = new HashMap<>();
        List<Topic> missing = new ArrayList<>();
        for (Topic topic : topics) {
            Entry entry = entries.get(topic.id());
            if (entry != null
                    && ((reusesLargeSurveys && entry.isReusable(now))
                            || (entry.isRecent(now) && entry.topic().equals(topic)))) {
                wanted.put(topic.name(), entry);
            } else {
                missing.add(topic);
            }
        }
        if (!missing.isEmpty()) {
            CompletableFuture<ReplicaReports> asked = source.ask(image, missing, TIMEOUT)
                    .thenApply(reports -> new ReplicaReports(reports.byBroker(), Set.of()));
            long reuseNanos = reuseNanos(missing);
            for (Topic topic : missing) {
                Entry entry = new Entry(topic, now, reuseNanos, asked);
                entries.put(topic.id(), entry);
                wanted.put(topic.name(), entry);
            }
        }
        return CompletableFuture.allOf(
                        wanted.values().stream().map(Entry::reports).toArray(CompletableFuture[]::new))
                .thenApply(all -> wanted);
    }

    private static long reuseNanos(List<Topic> surveyed) {
        long partitions =
                surveyed.stream().mapToLong(topic -> topic.partitions().size()).sum();
        return partitions < LARGE_SURVEY_PARTITIONS
                ? 0
                : Math.min(REUSE_MAX.toNanos(), AGE_MAX.toNanos() * partitions / LARGE_SURVEY_PARTITIONS);
    }

    synchronized int size() {
        return entries.size();
    }
}
