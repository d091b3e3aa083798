package io.flotilla.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MomentTextTest {
    private static final Instant NOW = Instant.parse("2026-12-23T03:57:10.250Z");

    @ParameterizedTest
    @CsvSource({
        "2026-12-22, 2026-12-22T00:00:00Z",
        "2026/12/22, 2026-12-22T00:00:00Z",
        "2026-12-22 10:00, 2026-12-22T10:00:00Z",
        "2026-12-22 10:00 +0100, 2026-12-22T09:00:00Z",
        "2026-12-22T10:00:00Z, 2026-12-22T10:00:00Z",
        "2026-12-22t10:00:00z, 2026-12-22T10:00:00Z",
        "2026-12-22T10:00:00+01:00, 2026-12-22T09:00:00Z",
        "2026-12-22T10:00-05, 2026-12-22T15:00:00Z",
        "2026-12-22 10:00:30.25 UTC, 2026-12-22T10:00:30.250Z",
        "now, 2026-12-23T03:57:10.250Z",
        "Today, 2026-12-23T00:00:00Z",
        "yesterday, 2026-12-22T00:00:00Z",
        "1h ago, 2026-12-23T02:57:10.250Z",
        "1h 30min Ago, 2026-12-23T02:27:10.250Z",
        "-1d, 2026-12-22T03:57:10.250Z",
        "@1766397600, 2025-12-22T10:00:00Z",
        "@1766397600000, 2025-12-22T10:00:00Z"
    })
    void shouldReadWhatPeopleWrite(String text, Instant moment) {
        assertThat(MomentText.parse(text, NOW)).isEqualTo(moment);
    }

    @ParameterizedTest
    @CsvSource({
        "12/11/2026, could mean 2026-12-11 or 2026-11-12; write the year first",
        "22.12.2026 10:00, could mean 2026-12-22; write the year first",
        "45/45/2026, not a valid date;",
        "2026-02-30, not a valid date or time",
        "2026-12-22 25:00, not a valid date or time",
        "20261222, if you mean the time 2026-12-22",
        "1766397600000, if you mean the time 2025-12-22T10:00:00Z",
        "42, not a time",
        "10:00, write 2026-12-23 10:00 for today",
        "1h, write '1h ago'",
        "10M ago, minutes or months",
        "christmas, not a time; write 2026-12-22",
        "'', not a time"
    })
    void shouldSayWhatIsUnclear(String text, String problem) {
        assertThatThrownBy(() -> MomentText.parse(text, NOW))
                .isInstanceOf(UnclearText.class)
                .hasMessageContaining(problem);
    }

    @Test
    void shouldReadEachMomentInEveryZone() {
        List<DateTimeFormatter> forms = List.of(
                DateTimeFormatter.ISO_OFFSET_DATE_TIME,
                DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS xx"),
                DateTimeFormatter.ofPattern("yyyy/M/d H:mm:ss,SSS 'UTC'xxx"));
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            Instant moment = Instant.ofEpochMilli(random.nextLong(4_000_000_000_000L));
            ZoneOffset zone = ZoneOffset.ofTotalSeconds(60 * (random.nextInt(26 * 60) - 13 * 60));
            String text = forms.get(random.nextInt(forms.size())).format(moment.atOffset(zone));

            assertThat(MomentText.parse(text, NOW))
                    .as("seed %d: %s", seed, text)
                    .isEqualTo(moment);
        }
    }
}
