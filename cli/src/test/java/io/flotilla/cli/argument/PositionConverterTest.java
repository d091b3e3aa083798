package io.flotilla.cli.argument;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.client.Position;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class PositionConverterTest {
    private final Clock clock = Clock.fixed(Instant.parse("2026-12-23T12:00:00Z"), ZoneOffset.UTC);
    private final StartPositionConverter start = new StartPositionConverter(clock);
    private final StopPositionConverter stop = new StopPositionConverter(clock);

    @ParameterizedTest
    @ValueSource(strings = {"beginning", "start", "earliest", "Earliest"})
    void shouldKnowTheBeginning(String text) {
        assertThat(start.convert(text)).isEqualTo(Position.beginning());
        assertThatThrownBy(() -> stop.convert(text)).hasMessageContaining("the start of the log");
    }

    @ParameterizedTest
    @ValueSource(strings = {"end", "END", "latest"})
    void shouldKnowTheEnd(String text) {
        assertThat(start.convert(text)).isEqualTo(Position.end());
        assertThat(stop.convert(text)).isEqualTo(Position.end());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "42", "20261222"})
    void shouldTakeANumberForAnOffset(String text) {
        assertThat(start.convert(text)).isEqualTo(Position.offset(Long.parseLong(text)));
        assertThat(stop.convert(text)).isEqualTo(Position.offset(Long.parseLong(text)));
    }

    @ParameterizedTest
    @CsvSource({
        "2026-12-22, 2026-12-22T00:00:00Z",
        "2026-12-22 10:00, 2026-12-22T10:00:00Z",
        "2026-11-22T11:00:00+01:00, 2026-11-22T10:00:00Z",
        "1h ago, 2026-12-23T11:00:00Z",
        "now, 2026-12-23T12:00:00Z"
    })
    void shouldReadTimes(String text, Instant time) {
        assertThat(start.convert(text)).isEqualTo(Position.timestamp(time.toEpochMilli()));
        assertThat(stop.convert(text)).isEqualTo(Position.timestamp(time.toEpochMilli()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-1", "12/11/2026", "christmas", "9223372036854775808", "1969-01-01T00:00:00Z"})
    void shouldRefuseOtherPositions(String text) {
        assertThatThrownBy(() -> start.convert(text)).isInstanceOf(TypeConversionException.class);
        assertThatThrownBy(() -> stop.convert(text)).isInstanceOf(TypeConversionException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-12-24", "2026-12-23T13:00+00:00"})
    void shouldNotStopAtATimeYetToCome(String text) {
        assertThat(start.convert(text)).isInstanceOf(Position.AtTimestamp.class);
        assertThatThrownBy(() -> stop.convert(text)).hasMessageContaining("in the future");
    }
}
