package io.flotilla.broker.kafka.data;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.broker.health.ReplicaReports;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import java.time.Duration;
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

    private static final Duration TIMEOUT = Duration.ofMillis(300);

    /** Asks the brokers. */
    public interface Source {
        CompletableFuture<ReplicaReports> ask(MetadataImage image, List<Topic> topics, Duration timeout);
    }

    private record Entry(Topic topic, long askedNanos, CompletableFuture<ReplicaReports> reports) {}

    private final Source source;
    private final LongSupplier nanoTime;

    /** At most one entry for each topic that was asked for within {@link #AGE_MAX} of the last request. */
    @GuardedBy("this")
    private final Map<UUID, Entry> entries = new HashMap<>();

    public ReplicaReportCache(Source source, LongSupplier nanoTime) {
        this.source = source;
        this.nanoTime = nanoTime;
    }

    /** The reports by topic name. Reports from before a topic's last change are not used: they would deny its new leaders. */
    synchronized CompletableFuture<Map<String, ReplicaReports>> of(MetadataImage image, List<Topic> topics) {
        long now = nanoTime.getAsLong();
        entries.values().removeIf(entry -> now - entry.askedNanos() >= AGE_MAX.toNanos());
        Map<String, CompletableFuture<ReplicaReports>> wanted = new HashMap<>();
        for (Topic topic : topics) {
            Entry entry = entries.get(topic.id());
            if (entry != null && entry.topic().equals(topic)) {
                wanted.put(topic.name(), entry.reports());
            }
        }
        List<Topic> missing = topics.stream()
                .filter(topic -> !wanted.containsKey(topic.name()))
                .toList();
        if (!missing.isEmpty()) {
            CompletableFuture<ReplicaReports> asked = source.ask(image, missing, TIMEOUT)
                    .thenApply(reports -> new ReplicaReports(reports.byBroker(), Set.of()));
            for (Topic topic : missing) {
                entries.put(topic.id(), new Entry(topic, now, asked));
                wanted.put(topic.name(), asked);
            }
        }
        return CompletableFuture.allOf(wanted.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> {
                    Map<String, ReplicaReports> reports = new HashMap<>();
                    wanted.forEach((name, done) -> reports.put(name, done.join()));
                    return reports;
                });
    }

    synchronized int size() {
        return entries.size();
    }
}
