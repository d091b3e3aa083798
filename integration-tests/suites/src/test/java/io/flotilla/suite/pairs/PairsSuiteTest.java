package io.flotilla.suite.pairs;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.runner.Suite;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PairsSuiteTest {
    @ParameterizedTest
    @CsvSource({
        "--trials=0, --trials is 0; give 1 or more",
        "--delay-max=-1, --delay-max is -1; give 0 to 600 seconds",
        "--delay-max=601, --delay-max is 601; give 0 to 600 seconds",
        "--faults=flood, but was 'flood'",
        "--events=flood, but was 'flood'"
    })
    void shouldRefuseAnInvalidOptionBeforeItStartsAnything(String option, String message) {
        StringWriter errors = new StringWriter();

        int exitCode = Suite.commandLine(PairsSuite.class)
                .setOut(new PrintWriter(errors))
                .setErr(new PrintWriter(errors))
                .execute(option);

        assertThat(exitCode).isEqualTo(2);
        assertThat(errors.toString()).contains(message);
    }
}
