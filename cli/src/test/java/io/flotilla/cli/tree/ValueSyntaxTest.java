package io.flotilla.cli.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.CommandRun;
import io.flotilla.cli.MemoryCluster;
import io.flotilla.cli.Terminal;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.NewTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the accepted syntax of times and durations through complete commands. */
class ValueSyntaxTest {
    private final MemoryCluster cluster = new MemoryCluster();

    @BeforeEach
    void createTopic() {
        cluster.createTopic(NewTopic.of("orders", 1, 1));
        for (int record = 0; record < 10; record++) {
            cluster.append("orders", 0, new byte[] {'x'});
        }
    }

    @ParameterizedTest
    @CsvSource({"5, 5000", "5s, 5000", "1m30s, 90000", "1 hour, 3600000"})
    void shouldBoundRequestsByATimeInAnyForm(String timeout, long millis) {
        List<ClientSettings> settings = new ArrayList<>();

        int exitCode = CommandRun.root(Terminal.ofProcess(), used -> {
                    settings.add(used);
                    return cluster;
                })
                .execute("topic", "list", "--timeout", timeout, "-o", "name");

        assertThat(exitCode).isZero();
        assertThat(settings).extracting(ClientSettings::requestTimeout).containsOnly(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "500ms", "2h", "5 parsecs"})
    void shouldRefuseOtherTimeouts(String timeout) {
        var run = CommandRun.of(cluster, "topic", "list", "--timeout", timeout);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("--timeout");
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "5s", "1h30m"})
    void shouldWaitForAsLongAsIsWritten(String wait) {
        assertThat(CommandRun.of(cluster, "broker", "drain", "1", "--wait", wait)
                        .exitCode())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "20261222, 'if you mean a time, write 2026-12-22'",
        "1766397600000, 'if you mean a time, write 2025-12-22T10:00:00Z'",
        "11, 'give an offset up to 10'"
    })
    void shouldRefuseAnOffsetThatNoPartitionHasReached(String from, String remedy) {
        var run = CommandRun.of(cluster, "consume", "orders", "--from", from, "--until", "end");

        assertThat(run.exitCode()).isEqualTo(3);
        assertThat(run.err()).contains("no partition has reached offset " + from, remedy);
    }

    @Test
    void shouldTellWhichTimeAnOffsetToTrimToLooksLike() {
        var run = CommandRun.of(cluster, "topic", "trim", "orders", "-p", "0", "--to", "20261222");

        assertThat(run.exitCode()).isEqualTo(3);
        assertThat(run.err()).contains("offset 20261222 is outside [0, 10]", "if you mean a time, write 2026-12-22");
    }

    @Test
    void shouldBeginAtAnOffsetThatOnePartitionHas() {
        var run = CommandRun.of(cluster, "consume", "orders", "--from", "8", "--until", "end", "-f", "%o ");

        assertThat(run.out()).isEqualTo("8 9 ");
    }

    @Test
    void shouldReadBetweenTwoTimes() {
        assertThat(CommandRun.of(
                                cluster,
                                "consume",
                                "orders",
                                "--from",
                                "2023-11-14",
                                "--until",
                                "2023-11-15",
                                "-f",
                                "%o")
                        .out())
                .isEqualTo("0123456789");
        assertThat(CommandRun.of(cluster, "consume", "orders", "--until", "2023-11-14 22:13", "-f", "%o")
                        .out())
                .isEmpty();
    }

    @Test
    void shouldTrimToATime() {
        var run = CommandRun.of(cluster, "topic", "trim", "orders", "-p", "0", "--to", "1h ago", "-o", "json");

        assertThat(run.out()).contains("\"logStartOffset\": 10");
    }
}
