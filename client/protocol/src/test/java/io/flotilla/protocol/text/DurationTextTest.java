package io.flotilla.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationTextTest {

    @ParameterizedTest
    @CsvSource({
        "500ms, PT0.5S",
        "90s, PT1M30S",
        "10m, PT10M",
        "10min, PT10M",
        "10 minutes, PT10M",
        "90 Sec, PT1M30S",
        "1 h, PT1H",
        "1h30m, PT1H30M",
        "1h 30min, PT1H30M",
        "1.5h, PT1H30M",
        "7d, PT168H",
        "2w, PT336H",
        "' 5S ', PT5S",
        "10\u00a0min, PT10M",
        "PT90S, PT1M30S",
        "p1dt12h, PT36H",
        "5, PT5S",
        "-1, PT-1S",
        "0, PT0S"
    })
    void shouldReadWhatPeopleWrite(String text, Duration duration) {
        assertThat(DurationText.parse(text, ChronoUnit.SECONDS)).isEqualTo(duration);
    }

    @ParameterizedTest
    @CsvSource({
        "10M, minutes or months; write 10min",
        "3 months, no fixed length",
        "1y, no fixed length",
        "1h30, has no unit after 30",
        "1.5, has no unit after 1.5",
        "'1,5h', has a comma",
        "5 parsecs, the unit 'parsecs'",
        "1h2h, the same unit twice",
        "-5s, not a duration",
        "PT-5S, not a duration",
        "soon, not a duration",
        "1:30, not a duration",
        "'', not a duration",
        "99999999999999999999, too long",
        "9999999999999999d, too long"
    })
    void shouldSayWhatIsUnclear(String text, String problem) {
        assertThatThrownBy(() -> DurationText.parse(text, ChronoUnit.SECONDS))
                .isInstanceOf(UnclearText.class)
                .hasMessageStartingWith("'" + text + "' ")
                .hasMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource({
        "7d, MILLIS, 604800000",
        "604800000, MILLIS, 604800000",
        "-1, MILLIS, -1",
        "9223372036854775807, MILLIS, 9223372036854775807",
        "7d, MINUTES, 10080",
        "90s, SECONDS, 90"
    })
    void shouldCountInTheUnitOfASetting(String text, ChronoUnit unit, long count) {
        assertThat(DurationText.count(text, unit)).isEqualTo(count);
    }

    @Test
    void shouldRefuseAFractionOfWhatIsCounted() {
        assertThatThrownBy(() -> DurationText.count("90s", ChronoUnit.MINUTES))
                .hasMessageContaining("'90s' is not a whole number of minutes");
    }

    @Test
    void shouldReadWhateverIsWrittenInParts() {
        for (int seed = 0; seed < 500; seed++) {
            Duration duration = Duration.ofMillis(
                    new Random(seed).nextLong(Duration.ofDays(4000).toMillis()));
            String text = duration.toDaysPart() + "d" + duration.toHoursPart() + " Hours " + duration.toMinutesPart()
                    + "min" + duration.toSecondsPart() + "s" + duration.toMillisPart() + "ms";

            assertThat(DurationText.parse(text, ChronoUnit.DAYS))
                    .as("seed %d", seed)
                    .isEqualTo(duration);
            assertThat(DurationText.count(text, ChronoUnit.MILLIS))
                    .as("seed %d", seed)
                    .isEqualTo(duration.toMillis());
        }
    }
}
