package io.flotilla.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.CommandRun;
import io.flotilla.cli.MemoryCluster;
import io.flotilla.client.BrokerClients;
import io.flotilla.client.ClientSummary;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ClientListTest {
    private final MemoryCluster cluster = new MemoryCluster();

    private CommandRun run(String line) {
        return CommandRun.of(cluster, line.split(" "));
    }

    @Test
    void shouldFailAndShowTheClientIdAsTextWhileAClientWouldBeRefused() {
        var client = new ClientSummary(
                "kafka",
                "::1",
                40_000,
                false,
                Optional.empty(),
                "a\u001b[2J\nb",
                List.of("plain text"),
                Optional.of(Duration.ofMinutes(61)),
                "kcat\u001b/1.7",
                OptionalLong.of(120),
                OptionalLong.empty());
        cluster.access().reportClients(() -> new BrokerClients(List.of(client), 7, Duration.ofDays(9), false));

        var run = run("client list --insecure --since 8d");

        assertThat(run.exitCode()).isEqualTo(6);
        assertThat(run.out())
                .contains("[::1]:40000", "[2J", "closed 1h1m ago", "plain text", "kcat", " 120 ")
                .doesNotContain("\u001b")
                .hasLineCount(2);
        assertThat(run.err()).contains("has 7 more", "not ready for security=required");
    }

    @ParameterizedTest
    @CsvSource({
        "--insecure --since 3h, false, 6, broker 1 knows only the last 2h",
        "--insecure --since 2h, false, 0, no connection of the last 2h would be refused",
        "--insecure --since 3h, true, 0, no connection of the last 3h would be refused",
        "--insecure, false, 0, add --since",
        "--since 1h, false, 2, add --insecure"
    })
    void shouldSucceedOnlyForATimeThatTheBrokersHaveObserved(
            String options, boolean required, int exitCode, String message) {
        cluster.access().reportClients(() -> new BrokerClients(List.of(), 0, Duration.ofHours(2), required));

        var run = run("client list " + options);

        assertThat(run.exitCode()).isEqualTo(exitCode);
        assertThat(run.err()).contains(message);
    }

    @ParameterizedTest
    @EnumSource(names = {"BROKER_NOT_AVAILABLE", "UNSUPPORTED_VERSION", "SECURITY_DISABLED", "NOT_AUTHORIZED"})
    void shouldFailWhenABrokerCannotReport(ErrorCode code) {
        cluster.access().reportClients(() -> {
            throw new Refused(code, "its reason");
        });

        var run = run("client list --insecure");

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.err())
                .contains("the list is incomplete", "broker 1: its reason")
                .doesNotContain("would be refused");
    }
}
