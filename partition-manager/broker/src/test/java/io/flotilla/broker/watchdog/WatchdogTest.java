package io.flotilla.broker.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.Broker;
import io.flotilla.broker.Page;
import io.flotilla.broker.config.ConfigSources;
import io.flotilla.broker.ports.FreePorts;
import io.flotilla.broker.watchdog.BreakableBroker.Fault;
import io.flotilla.protocol.address.HostPort;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Broker 1 is a process with a watchdog, and the other two run in this JVM. */
@Tag("long")
final class WatchdogTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final List<Integer> ports = FreePorts.ofProcess().find(12, Set.of());
    private final List<Broker> peers = new ArrayList<>();
    private final Path directory;
    private final Path output;
    private final Process process;

    WatchdogTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.output = directory.resolve("output");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseG1GC",
                "-Xmx256m",
                "-Dlogback.configurationFile=io/flotilla/broker/exit-logback.xml",
                "-cp",
                System.getProperty("java.class.path"),
                BreakableBroker.class.getName(),
                "start"));
        settings(1).forEach((name, value) -> command.add("--set=" + name + "=" + value));
        this.process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    @BeforeEach
    void formCluster() throws IOException {
        startPeer(2);
        startPeer(3);
        for (Broker peer : peers) {
            peer.awaitReady(PATIENCE);
        }
        await().atMost(PATIENCE).until(() -> Files.readString(output).contains("broker ready"));
    }

    @AfterEach
    void stop() throws InterruptedException {
        process.destroyForcibly().waitFor();
        peers.forEach(Broker::kill);
    }

    @Test
    void shouldReportAStuckThreadAndExitOnlyWhenTheOthersHaveAMajority() throws Exception {
        List<String> names = Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .toList();
        assertThat(ThreadRules.ESSENTIAL)
                .filteredOn(pattern -> !pattern.pattern().startsWith("raft-elections")) // they end when idle
                .allMatch(pattern -> names.stream().anyMatch(pattern.asMatchPredicate()), "one of " + names);
        peers.get(1).kill();

        inject(Fault.STUCK_THREAD);

        await().atMost(PATIENCE).until(() -> healthz().contains("blockTheLogger"));
        await().during(Duration.ofSeconds(3)).until(process::isAlive);
        assertThat(healthz()).startsWith("503").contains("thread_stuck");

        startPeer(3);

        assertExit("has made no progress");
    }

    @Test
    void shouldExitIfItsHeapIsExhausted() throws Exception {
        inject(Fault.FULL_HEAP);

        assertExit("garbage collection takes most of the time");
    }

    private void inject(Fault fault) throws IOException {
        process.getOutputStream().write(fault.name().getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().close();
    }

    private void assertExit(String reason) throws Exception {
        assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .as(Files.readString(output))
                .isTrue();
        assertThat(output)
                .content()
                .containsPattern("the watchdog stops the broker: .*" + reason)
                .contains("\" WAITING");
        assertThat(process.exitValue()).isEqualTo(10);
    }

    private String healthz() throws IOException, InterruptedException {
        Page page = Page.of(HostPort.parse(address(1, 2)), "/healthz");
        return page.status() + " " + page.body();
    }

    private void startPeer(int id) throws IOException {
        peers.add(Broker.start(
                ConfigSources.load(Optional.empty(), Map.of(), settings(id)).config()));
    }

    private Map<String, String> settings(int id) {
        return Map.of(
                "node.id",
                Integer.toString(id),
                "data.dir",
                directory.resolve("data-" + id).toString(),
                "watchdog.timeout.ms",
                "3000",
                "cluster.seeds",
                "1@" + address(1, 0) + ",2@" + address(2, 0) + ",3@" + address(3, 0),
                "listeners",
                "GRPC://" + address(id, 0) + ",INTERNAL://" + address(id, 1) + ",HTTP://" + address(id, 2) + ",KAFKA://"
                        + address(id, 3));
    }

    private String address(int id, int listener) {
        return "127.0.0.1:" + ports.get(4 * (id - 1) + listener);
    }
}
