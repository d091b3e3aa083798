package io.flotilla.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizeTextTest {

    @ParameterizedTest
    @CsvSource({
        "1000, 1000",
        "-1, -1",
        "9223372036854775807, 9223372036854775807",
        "512 bytes, 512",
        "64KiB, 65536",
        "64 kib, 65536",
        "128MB, 128000000",
        "128mb, 128000000",
        "128MiB, 134217728",
        "128Mi, 134217728",
        "1GiB, 1073741824",
        "1.5GiB, 1610612736",
        "1.1KiB, 1126",
        "2TB, 2000000000000"
    })
    void shouldReadWhatPeopleWrite(String text, long bytes) {
        assertThat(SizeText.parse(text)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({
        "128m, could mean 128MiB (134217728 bytes) or 128MB (128000000 bytes); write the one you mean",
        "1G, could mean 1GiB (1073741824 bytes) or 1GB (1000000000 bytes)",
        "1.5, not a size",
        "'1,000', has a comma",
        "10min, not a size",
        "1GiB 5MB, more than one size",
        "-5MB, not a size",
        "big, not a size",
        "'', not a size",
        "99999999999999999999, too large",
        "9999999PB, too large"
    })
    void shouldSayWhatIsUnclear(String text, String problem) {
        assertThatThrownBy(() -> SizeText.parse(text))
                .isInstanceOf(UnclearText.class)
                .hasMessageStartingWith("'" + text + "' ")
                .hasMessageContaining(problem);
    }

    @Test
    void shouldMultiplyByTheUnit() {
        List<String> units = List.of("", "KiB", "MiB", "GiB", "TiB");
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            long number = random.nextInt(1 << 20);
            int steps = random.nextInt(units.size());

            assertThat(SizeText.parse(number + units.get(steps)))
                    .as("seed %d", seed)
                    .isEqualTo(number << (10 * steps));
        }
    }
}
