package io.flotilla.console.monitor;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Estimates when a consumer group will have caught up, from the recent decrease of its lag. */
public final class CatchUpTime {
    /** The samples that count: a minute, or five in a large cluster. */
    private static final int SAMPLES = 30;

    /** A group that is less far behind is only between two commits. */
    private static final Duration CAUGHT_UP = Duration.ofSeconds(10);

    private CatchUpTime() {}

    /** Returns zero if the group keeps up, and empty if its lag is unknown or not shrinking. */
    public static Optional<Duration> of(History history, String group) {
        History.Chart chart = history.read(History.Scope.GROUP, group, History.Range.RECENT, SAMPLES);
        List<Optional<Float>> lags = chart.series().getOrDefault(History.Metric.LAG_RECORDS, List.of());
        List<Optional<Float>> ages = chart.series().getOrDefault(History.Metric.LAG_SECONDS, List.of());
        int last = lags.size() - 1;
        if (lags.isEmpty() || lags.get(last).isEmpty()) {
            return Optional.empty();
        }
        double lag = lags.get(last).orElseThrow();
        if (lag == 0
                || (!ages.isEmpty()
                        && ages.get(last)
                                .filter(seconds -> seconds < CAUGHT_UP.toSeconds())
                                .isPresent())) {
            return Optional.of(Duration.ZERO);
        }
        int first = IntStream.rangeClosed(0, last)
                .filter(point -> lags.get(point).isPresent())
                .findFirst()
                .orElseThrow();
        double decrease = lags.get(first).orElseThrow() - lag;
        long millis = Duration.between(chart.times().get(first), chart.times().get(last))
                .toMillis();
        return decrease > 0 ? Optional.of(Duration.ofMillis(Math.round(millis * lag / decrease))) : Optional.empty();
    }
}
