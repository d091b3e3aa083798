package io.flotilla.console.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatchUpTimeTest {
    @ParameterizedTest
    @CsvSource({
        "1000, 800, 60, 40",
        "20, 19, 0.5, 0",
        "5, 0, NaN, 0",
        "800, 1000, 60, -1",
        "NaN, 800, 60, -1",
        "800, NaN, NaN, -1"
    })
    void shouldExtrapolateOnlyALagThatIsOldAndShrinking(
            double before, double after, double ageSeconds, long expectedSeconds) {
        History history = new History();
        History.Key lag = new History.Key(History.Scope.GROUP, "g", History.Metric.LAG_RECORDS);
        History.Key age = new History.Key(History.Scope.GROUP, "g", History.Metric.LAG_SECONDS);
        history.add(Instant.ofEpochSecond(100), Map.of(lag, before, age, ageSeconds));
        history.add(Instant.ofEpochSecond(110), Map.of(lag, after, age, ageSeconds));

        assertThat(CatchUpTime.of(history, "g").map(Duration::toSeconds).orElse(-1L))
                .isEqualTo(expectedSeconds);
    }
}
