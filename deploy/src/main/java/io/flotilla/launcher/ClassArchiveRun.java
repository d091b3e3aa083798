package io.flotilla.launcher;

import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import io.flotilla.cli.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The training run for class data sharing (CDS). It starts brokers and runs the common commands in one process, so that
 * {@code -XX:DumpLoadedClassList} lists all the classes that they load. With an archive of those classes, a process
 * starts in half the time; without one, it behaves the same. The {@code flotilla} script creates the archive on first
 * start.
 */
public final class ClassArchiveRun {
    /** Enough brokers to exercise elections, replication and leadership transfer. */
    private static final int BROKERS = 3;

    private final Path directory;
    private final String bootstrap;

    private ClassArchiveRun(Path directory, String bootstrap) {
        this.directory = directory;
        this.bootstrap = bootstrap;
    }

    /**
     * @param arguments one: an empty directory for the cluster's data
     * @throws IOException           if the cluster cannot start
     * @throws IllegalStateException if a command fails
     */
    public static void main(String[] arguments) throws IOException {
        System.setProperty(LogSetup.DEFAULT_LEVEL_PROPERTY, "error,org.apache.ratis=error");
        Path directory = Path.of(arguments[0]);
        try (EmbeddedCluster cluster =
                EmbeddedCluster.start(new EmbeddedSettings(BROKERS, directory.resolve("data"), 0))) {
            new ClassArchiveRun(directory, cluster.bootstrap()).useEverything();
        }
    }

    private void useEverything() throws IOException {
        run("", "topic", "create", "rehearsal", "--partitions", "3", "--replication-factor", "3");
        run("one\ntwo\n", "produce", "rehearsal");
        Path lines = directory.resolve("lines");
        Files.writeString(lines, "three\nfour\n", StandardCharsets.UTF_8);
        run("", "produce", "rehearsal", "--file", lines.toString(), "--compression", "lz4");
        run("", "consume", "rehearsal", "--until", "end");
        run("", "topic", "list");
        run("", "topic", "show", "rehearsal", "-o", "json");
        run("", "cluster", "show");
        run("", "broker", "drain", "1", "--wait", "1m");
        run("", "topic", "delete", "rehearsal", "--yes");
    }

    private void run(String input, String... words) {
        InputStream in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        List<String> line = new ArrayList<>(List.of(words));
        line.add("--bootstrap");
        line.add(bootstrap);
        int exitCode = Flotilla.commandLine(new Terminal(in, out, out)).execute(line.toArray(String[]::new));
        if (exitCode != 0) {
            throw new IllegalStateException("flotilla " + String.join(" ", line) + " ended with " + exitCode + ": "
                    + printed.toString(StandardCharsets.UTF_8));
        }
    }
}
