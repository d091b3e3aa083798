package io.flotilla.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.failure.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

class FlotillaTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final CommandLine root = Flotilla.commandLine(new Terminal(
            InputStream.nullInputStream(), new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8)));

    @Test
    void shouldGatherTheCommandsOfAllModules() {
        assertThat(verbs()).contains("topic create", "produce", "consume", "broker show", "broker start", "dev");
    }

    @Test
    void shouldBuildTheSameCommandWithoutTheOthers() {
        root.getSubcommands().forEach((name, command) -> {
            var alone = Flotilla.commandLine(Terminal.ofProcess(), name).getSubcommands();

            assertThat(alone)
                    .extractingByKey(name)
                    .extracting(one -> one.getUsageMessage(Ansi.OFF))
                    .isEqualTo(command.getUsageMessage(Ansi.OFF));
            if (List.of("dev", "topic", "produce", "broker").contains(name)) {
                assertThat(alone).containsOnlyKeys(name);
            }
        });
    }

    @Test
    void shouldExplainEveryCommand() {
        for (String verb : verbs()) {
            out.reset();

            assertThat(root.execute((verb + " --help").split(" "))).isZero();
            assertThat(out.toString(UTF_8)).contains("Usage: flotilla " + verb);
        }
    }

    @Test
    void shouldDocumentEveryCommandAndExitCode() throws IOException {
        String page = Files.readString(Path.of("docs", "cli.md"));

        for (String verb : verbs()) {
            assertThat(page).contains("`" + verb);
        }
        for (ExitCode code : ExitCode.values()) {
            assertThat(page).contains("| " + code.number() + " | " + code.meaning() + " |");
        }
    }

    @Test
    void shouldTellItsVersion() {
        assertThat(root.execute("--version")).isZero();
        assertThat(out.toString(UTF_8))
                .startsWith("flotilla ")
                .contains("Java " + Runtime.version().feature());
    }

    @Test
    void shouldAskForACommand() {
        assertThat(root.execute()).isEqualTo(2);
        assertThat(err.toString(UTF_8)).hasLineCount(3);
    }

    @Test
    void shouldRefuseToChangeTheNumberOfBrokersOfADirectory(@TempDir Path data) throws IOException {
        DevDirectory.open(data).rememberBrokers(3);

        int exitCode = root.execute("dev", "--data", data.toString(), "--brokers", "1");

        assertThat(exitCode).isEqualTo(2);
        assertThat(err.toString(UTF_8)).contains("has 3; choose another --data directory");
    }

    @Test
    void shouldFindTheClusterInADirectoryThatAnEarlierReleaseNamed(@TempDir Path directory) throws IOException {
        Path data = directory.resolve("$HOME");
        DevDirectory.open(data).rememberBrokers(3);
        Files.createDirectory(data.resolve("broker-1"));

        int exitCode = devOnATakenPort(data, "--brokers", "1");

        assertThat(exitCode).isEqualTo(2);
        assertThat(err.toString(UTF_8)).contains("warning: --data " + data, "the cluster in " + data + " has 3");
    }

    @ParameterizedTest
    @CsvSource({
        "num.partitions=0, 1, from 1 to 10000",
        "num.partition=3, 1, did you mean",
        "node.id=7, 1, it follows from --brokers",
        "listeners=KAFKA://127.0.0.1:1, 3, cannot share an address",
        "listeners=KAFKA://0.0.0.0:1, 1, security=off",
    })
    void shouldRefuseAWrongSettingOfADevelopmentCluster(String setting, String brokers, String why, @TempDir Path data)
            throws IOException {
        assertThat(devOnATakenPort(data, "--brokers", brokers, "--set", setting))
                .isEqualTo(2);
        assertThat(err.toString(UTF_8)).contains(why);
    }

    @Test
    void shouldWarnOfADevelopmentSettingWithoutEffect(@TempDir Path data) throws IOException {
        assertThat(devOnATakenPort(data, "--set", "num.io.threads=8")).isEqualTo(1);
        assertThat(err.toString(UTF_8)).contains("warning: num.io.threads has no effect");
    }

    /** A cluster that is not refused before fails there, rather than run until the test is killed. */
    private int devOnATakenPort(Path data, String... more) throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<String> arguments = new ArrayList<>(List.of("dev", "--data", data.toString(), "--port"));
            arguments.add(Integer.toString(taken.getLocalPort() - 1));
            arguments.addAll(List.of(more));
            return root.execute(arguments.toArray(String[]::new));
        }
    }

    @Test
    void shouldTellWhyABrokerDoesNotStart() {
        assertThat(root.execute("broker", "start", "--set", "node.id=x")).isEqualTo(2);
        assertThat(err.toString(UTF_8))
                .startsWith("error: cannot start the broker")
                .contains("  why: node.id = 'x' (--set)");
    }

    @Test
    void shouldTellWhyADevelopmentClusterDoesNotStart(@TempDir Path data) throws IOException {
        assertThat(devOnATakenPort(data)).isEqualTo(1);
        assertThat(err.toString(UTF_8).lines().dropWhile(line -> !line.startsWith("error:")))
                .satisfiesExactly(
                        what -> assertThat(what).isEqualTo("error: cannot start a development cluster"),
                        why -> assertThat(why).startsWith("  why: cannot listen on 127.0.0.1:"),
                        remedy -> assertThat(remedy).startsWith("  try: stop the process that uses the port"));
    }

    private List<String> verbs() {
        List<String> verbs = new ArrayList<>();
        collect(root, "", verbs);
        return verbs;
    }

    private static void collect(CommandLine command, String path, List<String> verbs) {
        if (command.getSubcommands().isEmpty()) {
            verbs.add(path.strip());
        }
        command.getSubcommands().forEach((name, subcommand) -> collect(subcommand, path + " " + name, verbs));
    }
}
