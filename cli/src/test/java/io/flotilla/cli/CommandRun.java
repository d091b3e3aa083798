package io.flotilla.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.output.StandardOutput;
import io.flotilla.cli.tree.ClientCommands;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Runs one command line against a cluster in memory and keeps what it printed. */
public record CommandRun(int exitCode, String out, String err) {

    @Command(name = "flotilla")
    private static final class Root {}

    public static CommandRun of(MemoryCluster cluster, String... arguments) {
        return withInput(cluster, "", arguments);
    }

    public static CommandRun withInput(MemoryCluster cluster, String input, String... arguments) {
        return withInput(cluster, input.getBytes(UTF_8), arguments);
    }

    public static CommandRun withInput(MemoryCluster cluster, byte[] input, String... arguments) {
        return run(settings -> cluster, input, false, arguments);
    }

    /** A person types the command, and then this. */
    public static CommandRun byPerson(MemoryCluster cluster, String answer, String... arguments) {
        return run(settings -> cluster, answer.getBytes(UTF_8), true, arguments);
    }

    public static CommandRun overNetwork(String... arguments) {
        return run(ClusterClient::overNetwork, "line\n".getBytes(UTF_8), false, arguments);
    }

    /** Prints to this file, device or pipe instead of {@link #out}. */
    public static CommandRun printingTo(Path place, MemoryCluster cluster, String... arguments) throws IOException {
        try (StandardOutput out = StandardOutput.open(place)) {
            var err = new ByteArrayOutputStream();
            var terminal = new Terminal(InputStream.nullInputStream(), out, new PrintStream(err, true, UTF_8), false);
            int exitCode = root(terminal, settings -> cluster).execute(arguments);
            return new CommandRun(exitCode, "", err.toString(UTF_8));
        }
    }

    private static CommandRun run(
            ClusterClient.Connector connector, byte[] input, boolean interactive, String... arguments) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var terminal = new Terminal(
                new ByteArrayInputStream(input),
                StandardOutput.over(new PrintStream(out, true, UTF_8)),
                new PrintStream(err, true, UTF_8),
                interactive);
        int exitCode = root(terminal, connector).execute(arguments);
        return new CommandRun(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }

    public static CommandLine root(Terminal terminal, ClusterClient.Connector connector) {
        CommandLine root = new CommandLine(new Root());
        ClientCommands.addTo(root, terminal, connector);
        CommandStyle.applyTo(root, terminal);
        return root;
    }
}
