package io.flotilla.broker.observability;

import io.flotilla.archive.BrokerArchive;
import io.flotilla.archive.context.ArchiveSettings;
import io.flotilla.archive.store.StoreCounts;
import io.flotilla.broker.health.Alarm;
import io.flotilla.broker.metrics.Metric;
import io.flotilla.broker.metrics.Samples;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The metrics and the alarms of the backup and of tiered storage. Threading: thread-safe. */
public record ArchiveMonitor(BrokerArchive archive, ArchiveSettings settings, StoreCounts counts) {
    private static final double MILLIS_PER_SECOND = 1_000;

    /** Stores fail now and then, and every operation is retried. */
    private static final Duration FAILING_FOR = Duration.ofSeconds(20);

    public void collect(Samples samples) {
        archive.backupAge().ifPresent(age -> samples.add(Metric.BACKUP_AGE, age.toMillis() / MILLIS_PER_SECOND));
        samples.add(Metric.ARCHIVE_BACKLOG, archive.unarchivedBytes());
        samples.add(Metric.ARCHIVE_CACHE, archive.cachedBytes());
        for (StoreCounts.Call call : StoreCounts.Call.values()) {
            String label = call.name().toLowerCase(Locale.ROOT);
            samples.add(Metric.ARCHIVE_CALLS, counts.calls(call), label);
            samples.add(Metric.ARCHIVE_FAILURES, counts.failures(call), label);
        }
        samples.add(Metric.ARCHIVE_BYTES, counts.bytes(StoreCounts.Call.PUT), "put");
        samples.add(Metric.ARCHIVE_BYTES, counts.bytes(StoreCounts.Call.GET), "get");
    }

    public List<Alarm> alarms() {
        Stream<Alarm> old = archive.backupAge().filter(age -> age.compareTo(settings.ageMax()) > 0).stream()
                .map(age -> new Alarm(
                        Alarm.Kind.BACKUP_OLD, "the backup has had no complete point for " + age.toSeconds() + " s"));
        return Stream.concat(
                        archive.problems(FAILING_FOR).stream()
                                .map(problem -> new Alarm(Alarm.Kind.ARCHIVE_FAILING, problem)),
                        old)
                .toList();
    }
}
