package io.flotilla.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.ports.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a broker's process reports when its storage fails at a stop or a start. */
@Tag("long")
final class BrokerExitTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final List<Integer> ports = FreePorts.ofProcess().find(2, Set.of());
    private final Path directory;
    private final Path output;

    BrokerExitTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.output = directory.resolve("output");
    }

    @Test
    void shouldFailIfAStopCannotCloseItsStorage() throws Exception {
        Process broker = startAndAwaitReady();
        try {
            Files.move(directory.resolve("data/metadata"), directory.resolve("gone"));
            Files.createFile(directory.resolve("data/metadata"));

            broker.destroy();

            assertThat(exitCodeOf(broker)).as(Files.readString(output)).isEqualTo(1);
        } finally {
            broker.destroyForcibly().waitFor();
        }
        assertThat(output).content().contains("error: the broker stopped, but could not close its storage");
    }

    @Test
    void shouldNotBlameThePortIfTheRaftLogCannotBeRecovered() throws Exception {
        Process first = startAndAwaitReady();
        first.destroy();
        assertThat(exitCodeOf(first)).isZero();
        Files.createDirectories(directory.resolve("data/raft/shared/log_000000000000000000_00000000/not-a-log"));

        assertThat(exitCodeOf(start())).isEqualTo(1);

        assertThat(Files.readAllLines(output))
                .filteredOn(line -> line.startsWith("  why: ") || line.startsWith("  try: "))
                .anyMatch(line -> line.contains("raft/shared"))
                .noneMatch(line -> line.contains(" port") || line.contains("listeners"));
    }

    private Process startAndAwaitReady() throws IOException {
        Process broker = start();
        try {
            await().atMost(PATIENCE).until(() -> Files.readString(output).contains("broker ready"));
        } catch (Throwable failure) { // the process must not outlive the test
            broker.destroyForcibly();
            throw failure;
        }
        return broker;
    }

    private Process start() throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx256m",
                        "-Dlogback.configurationFile=io/flotilla/broker/exit-logback.xml",
                        "-cp",
                        System.getProperty("java.class.path"),
                        BrokerMain.class.getName(),
                        "start",
                        "--set=node.id=1",
                        "--set=data.dir=" + directory.resolve("data"),
                        "--set=cluster.seeds=1@127.0.0.1:" + ports.get(0),
                        "--set=listeners=GRPC://127.0.0.1:" + ports.get(0) + ",INTERNAL://127.0.0.1:" + ports.get(1))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    private static int exitCodeOf(Process broker) throws InterruptedException {
        if (!broker.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            broker.destroyForcibly();
        }
        return broker.waitFor();
    }
}
