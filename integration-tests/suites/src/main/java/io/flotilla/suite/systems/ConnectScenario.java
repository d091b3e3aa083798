package io.flotilla.suite.systems;

import io.flotilla.cluster.DirectoryTree;
import io.flotilla.cluster.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs two Kafka Connect workers that copy one file to another and a PostgreSQL table to a topic. A new worker then
 * resumes from Connect's compacted topics.
 */
final class ConnectScenario {
    private static final Path POSTGRES = Path.of("/usr/lib/postgresql");

    private final SystemHarness systemHarness;
    private final String databasePort;

    ConnectScenario(SystemHarness systemHarness) throws IOException {
        this.systemHarness = systemHarness;
        this.databasePort = Integer.toString(SystemHarness.freePort());
    }

    void run() throws IOException {
        Path shared = Files.setPosixFilePermissions(
                Files.createTempDirectory("flotilla-postgres-"), PosixFilePermissions.fromString("rwxrwxrwx"));
        String data = shared.resolve("data").toString();
        SystemCommand.run(postgres("initdb", "-N", "-A", "trust", "-U", "postgres", data));
        Process database = systemHarness.processes.start(
                "postgres",
                List.of(postgres(
                        "postgres",
                        "-D",
                        data,
                        "-h",
                        "127.0.0.1",
                        "-p",
                        databasePort,
                        "-k",
                        data,
                        "-c",
                        "wal_level=logical")));
        systemHarness.processes.awaitText(database, "ready to accept connections");
        sql("create table lines (line text primary key)");
        copy();
        systemHarness.processes.stop(database);
        DirectoryTree.delete(shared);
    }

    private void copy() throws IOException {
        Path in = Files.createFile(systemHarness.directory().resolve("in.txt"));
        Path out = Files.createFile(systemHarness.directory().resolve("out.txt"));
        systemHarness.client().create("file-lines", 3, Map.of());
        systemHarness.addPipeline(
                "Connect, files",
                (from, to) -> Files.write(in, SystemHarness.lines(from, to), StandardOpenOption.APPEND),
                () -> SystemHarness.numbersIn(Files.readAllLines(out)));
        systemHarness.addPipeline(
                "Connect, Debezium",
                (from, to) ->
                        sql("insert into lines select 'line-' || generate_series(" + from + ", " + (to - 1) + ")"),
                () -> SystemHarness.numbersIn(systemHarness.client().values("db.public.lines")));
        int port = SystemHarness.freePort();
        List<Process> workers = List.of(worker(port), worker(SystemHarness.freePort()));
        for (String connector : List.of("file-in", "file-out", "postgres")) {
            SystemCommand.run(
                    "curl",
                    "-fsS",
                    "--json",
                    "@" + systemHarness.example(connector + ".json", "5432", databasePort),
                    "http://127.0.0.1:" + port + "/connectors");
        }
        systemHarness.killEachBroker();
        systemHarness.processes.await(
                "the offsets to be compacted", () -> systemHarness.client().hasCompacted("connect-offsets"));
        for (Process worker : workers) {
            systemHarness.processes.outputOf(worker.destroyForcibly());
        }
        Process successor = worker(SystemHarness.freePort());
        systemHarness.passRecords();
        systemHarness.report();
        systemHarness.processes.outputOf(successor.destroyForcibly());
    }

    private Process worker(int port) throws IOException {
        Process worker = systemHarness.run(
                "connect",
                systemHarness
                        .example("worker.properties", "8083", Integer.toString(port))
                        .toString());
        systemHarness.processes.awaitText(worker, "Kafka Connect started");
        systemHarness.processes.awaitText(worker, "Finished starting connectors and tasks");
        return worker;
    }

    private void sql(String statement) throws IOException {
        SystemCommand.run(postgres("psql", "-h", "127.0.0.1", "-p", databasePort, "-U", "postgres", "-c", statement));
    }

    /** Returns the command line for a PostgreSQL program. These programs refuse to run as root. */
    private static String[] postgres(String program, String... arguments) throws IOException {
        if (Files.notExists(POSTGRES)) {
            throw new IOException("there is no " + POSTGRES + "; install the package postgresql");
        }
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
        }
        try (Stream<Path> versions = Files.list(POSTGRES)) {
            command.add(versions.max(Comparator.naturalOrder())
                    .orElseThrow()
                    .resolve("bin")
                    .resolve(program)
                    .toString());
        }
        command.addAll(List.of(arguments));
        return command.toArray(String[]::new);
    }
}
