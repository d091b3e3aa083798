package io.flotilla.cli.produce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.CommandRun;
import io.flotilla.cli.MemoryCluster;
import io.flotilla.cli.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchInputTest {
    /** A record counts as its value, 7 bytes, and 2 bytes, the key and the value for each header. */
    @ParameterizedTest
    @CsvSource({"1023, 0, 16242", "0, 246, 65537"})
    void shouldStopReadingAnInputOfTenTimesTheLargestBatch(int valueBytes, int headerBytes, long lastLine) {
        byte[] mebibyte = ("v".repeat(valueBytes) + "\n")
                .repeat((1 << 20) / (valueBytes + 1))
                .getBytes(UTF_8);
        List<ByteArrayInputStream> parts = Stream.generate(() -> new ByteArrayInputStream(mebibyte))
                .limit(160)
                .toList();
        InputStream input = new SequenceInputStream(Collections.enumeration(parts));
        var err = new ByteArrayOutputStream();
        var terminal = new Terminal(
                input,
                new PrintStream(OutputStream.nullOutputStream(), true, UTF_8),
                new PrintStream(err, true, UTF_8));

        int exitCode = CommandRun.root(terminal, settings -> new MemoryCluster())
                .execute(
                        "produce",
                        "orders",
                        "-p",
                        "0",
                        "--expect-end-offset",
                        "0",
                        "-H",
                        "h=" + "v".repeat(headerBytes));

        assertThat(exitCode).isEqualTo(1);
        assertThat(err.toString(UTF_8))
                .contains(
                        "does not fit one batch", "up to line " + lastLine + " exceed 16 MiB", "nothing was appended");
        assertThat(parts.stream().filter(part -> part.available() < mebibyte.length))
                .hasSizeLessThan(18);
    }
}
