package io.flotilla.console.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HistoryTest {
    private static final Instant START = Instant.parse("2026-12-22T00:00:00Z");

    private final History history = new History();

    private static History.Key key(String name) {
        return new History.Key(History.Scope.TOPIC, name, History.Metric.SIZE);
    }

    private List<Optional<Float>> read(String name, History.Range range) {
        return history.read(History.Scope.TOPIC, name, range, Integer.MAX_VALUE)
                .series()
                .getOrDefault(History.Metric.SIZE, List.of());
    }

    @Test
    void shouldKeepTheLastSamplesAndTheMeansOfTheLastDayAfterTenDays() {
        int minutes = 10 * 24 * 60;
        for (int minute = 0; minute < minutes; minute++) {
            history.add(START.plus(Duration.ofMinutes(minute)), Map.of(key("t"), (double) minute));
        }

        assertThat(read("t", History.Range.RECENT))
                .isEqualTo(IntStream.range(minutes - History.SAMPLES, minutes)
                        .mapToObj(minute -> Optional.of((float) minute))
                        .toList());
        assertThat(read("t", History.Range.DAY))
                .isEqualTo(IntStream.range(9 * History.STEPS, 10 * History.STEPS)
                        .mapToObj(step -> Optional.of(5f * step + 2))
                        .toList());
    }

    @Test
    void shouldKeepGapsAsGaps() {
        history.add(START, Map.of(key("t"), 1.0));
        history.add(START.plusSeconds(2), Map.of(key("t"), Double.NaN));
        history.add(START.plus(Duration.ofHours(24).plusMinutes(5)), Map.of(key("t"), 3.0));

        assertThat(read("t", History.Range.RECENT)).containsExactly(Optional.of(1f), Optional.empty(), Optional.of(3f));
        assertThat(read("t", History.Range.DAY)).filteredOn(Optional::isPresent).containsExactly(Optional.of(3f));
    }

    @Test
    void shouldKeepTheFirstOfTenTimesTheSeriesThatFitUntilTheirSubjectsAreGone() {
        Map<History.Key, Double> values = new LinkedHashMap<>();
        IntStream.range(0, 10 * History.SERIES_MAX).forEach(topic -> values.put(key("t" + topic), 1.0));
        history.add(START, values);

        assertThat(IntStream.range(0, values.size())
                        .filter(topic ->
                                !read("t" + topic, History.Range.RECENT).isEmpty())
                        .max())
                .hasValue(History.SERIES_MAX - 1);
        history.add(START.plusSeconds(2), Map.of(key("new"), 2.0));
        assertThat(read("t0", History.Range.RECENT)).isEmpty();
        assertThat(read("new", History.Range.RECENT)).containsExactly(Optional.empty(), Optional.of(2f));
    }

    @Test
    void shouldBeginAgainWhenTheClockIsSetBack() {
        history.add(START, Map.of(key("t"), 1.0));
        history.add(START.minusSeconds(3_600), Map.of(key("t"), 2.0));

        assertThat(read("t", History.Range.DAY)).containsExactly(Optional.of(2f));
    }
}
