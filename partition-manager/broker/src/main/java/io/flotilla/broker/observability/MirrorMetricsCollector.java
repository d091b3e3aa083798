package io.flotilla.broker.observability;

import io.flotilla.broker.metrics.Metric;
import io.flotilla.broker.metrics.Samples;
import io.flotilla.broker.mirror.MirrorReports;
import io.flotilla.broker.mirror.MirrorReports.State;
import io.flotilla.broker.mirror.MirrorReports.Status;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Collects the metrics of mirror topics at each scrape. */
public record MirrorMetricsCollector(MirrorReports reports) {
    /** The number of mirror topics that get their own series. */
    static final int TOPICS_MAX = 1_000;

    private static final double MILLIS_PER_SECOND = 1_000;

    /** Below the threshold of the alert, and far above the usual lag, so that the series of healthy topics stay the same. */
    private static final Duration LAGGING_FROM = Duration.ofMinutes(1);

    /** The topics that an alert can be about come first, so that the limit does not hide them. */
    private static final Comparator<Status> WORST_FIRST = Comparator.comparing(
                    (Status status) -> status.state() != State.STOPPED)
            .thenComparing(status -> !isLagging(status));

    public void collect(Samples samples) {
        List<Status> topics = reports.topics();
        for (State state : State.values()) {
            samples.add(
                    Metric.MIRROR_TOPICS,
                    topics.stream().filter(status -> status.state() == state).count(),
                    state.name().toLowerCase(Locale.ROOT));
        }
        samples.add(Metric.MIRROR_PROBLEMS, reports.problems().size());
        samples.add(Metric.MIRROR_TOPICS_UNTOLD, Math.max(0, topics.size() - TOPICS_MAX));
        topics.stream().sorted(WORST_FIRST).limit(TOPICS_MAX).forEach(status -> collectTopic(samples, status));
    }

    private static boolean isLagging(Status status) {
        return status.state() == State.FOLLOWING
                && status.lag().filter(lag -> lag.compareTo(LAGGING_FROM) >= 0).isPresent();
    }

    private static void collectTopic(Samples samples, Status status) {
        String topic = status.topic().name();
        samples.add(Metric.MIRROR_REPORT_AGE, status.unreportedFor().toMillis() / MILLIS_PER_SECOND, topic);
        status.lag().ifPresent(lag -> samples.add(Metric.MIRROR_LAG_TIME, lag.toMillis() / MILLIS_PER_SECOND, topic));
        status.progress().ifPresent(progress -> {
            samples.add(Metric.MIRROR_LAG, progress.getLagOffsets(), topic);
            samples.add(Metric.MIRROR_CATCHING_UP, progress.getCatchingUp(), topic);
            samples.add(Metric.MIRROR_STOPPED, progress.getStoppedCount(), topic);
        });
    }
}
