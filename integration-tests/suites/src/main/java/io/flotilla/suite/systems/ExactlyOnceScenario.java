package io.flotilla.suite.systems;

import io.flotilla.cluster.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/** Runs five systems with transactions at the same time, while brokers and the systems themselves are killed. Each record must come out exactly once. */
final class ExactlyOnceScenario {
    private static final int KILLS = 10;
    private final SystemHarness systemHarness;

    ExactlyOnceScenario(SystemHarness systemHarness) {
        this.systemHarness = systemHarness;
    }

    void run() throws IOException {
        Path in = Files.createFile(systemHarness.directory().resolve("in.txt"));
        systemHarness.client().create("file-lines", 3, Map.of());
        systemHarness.addPipeline(
                "Connect",
                (from, to) -> Files.write(in, SystemHarness.lines(from, to), StandardOpenOption.APPEND),
                () -> SystemHarness.numbersIn(systemHarness.client().values("file-lines")));
        SystemScenarios.countWords(systemHarness);
        List.of("flink", "spring", "librdkafka")
                .forEach(name -> SystemScenarios.countBetweenTopics(systemHarness, name));
        int port = SystemHarness.freePort();
        List<Process> systems = startAll(port);
        SystemCommand.run(
                "curl",
                "-fsS",
                "--json",
                "@"
                        + systemHarness.example(
                                "file-in.json", "\"file\":", "\"exactly.once.support\": \"required\", \"file\":"),
                "http://127.0.0.1:" + port + "/connectors");
        systemHarness.passRecords();
        for (int kill = 0; kill < KILLS; kill++) {
            systemHarness.killNextBroker();

            systemHarness.feed();
            systemHarness.client().flush();
            for (Process system : systems) {
                systemHarness.processes.outputOf(system.destroyForcibly());
            }
            systems = startAll(port);
        }
        systemHarness.passRecords();
        systemHarness.report();
        systemHarness.requireExactlyOnce();
    }

    private List<Process> startAll(int connectPort) throws IOException {
        String servers = systemHarness.servers();
        Path worker = systemHarness.example("worker.properties", "8083", Integer.toString(connectPort));
        Files.writeString(worker, "exactly.once.source.support=enabled\n", StandardOpenOption.APPEND);
        Process connect = systemHarness.run("connect", worker.toString());
        systemHarness.processes.awaitText(connect, "Kafka Connect started");
        systemHarness.processes.awaitText(connect, "Finished starting connectors and tasks");
        return List.of(
                connect,
                systemHarness.run("streams", servers, "words", "counts", "state", "exactly_once_v2"),
                systemHarness.run("flink", servers, "flink-in", "flink-out", "checkpoints"),
                systemHarness.run("spring", servers, "spring-in", "spring-out"),
                systemHarness.run("librdkafka", servers, "librdkafka-in", "librdkafka-out"));
    }
}
