package io.flotilla.suite.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cli.CommandStyle;
import io.flotilla.cli.Terminal;
import io.flotilla.cli.tree.ClientCommands;
import io.flotilla.cluster.Awaiting;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Runs commands and saves their arguments and output in a directory that is later scanned for secrets. A command line
 * is split at spaces, and each {@code %s} is replaced by the next value.
 *
 * <p>Threading: thread-safe.
 */
record CommandRunner(Path directory) {
    private static final Duration TIME_MAX = Duration.ofMinutes(4);

    /** Runs {@code flotilla} in this process, checks its exit code and returns its output. */
    String flotilla(int exitCode, String line, Object... values) throws IOException {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, UTF_8);
        Terminal terminal = new Terminal(InputStream.nullInputStream(), out, out);
        CommandLine root = new CommandLine(CommandSpec.create().name("flotilla"));
        ClientCommands.addTo(root, terminal);
        CommandStyle.applyTo(root, terminal);
        List<String> words = words(line, values);
        return ended(words, root.execute(words.toArray(String[]::new)), exitCode, printed.toString(UTF_8));
    }

    /** Runs an external program, checks its exit code and returns its output. */
    String run(int exitCode, String line, Object... values) throws IOException {
        List<String> words = words(line, values);
        Path printed = Files.createTempFile(directory, "printed-", ".txt");
        Process process = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile())
                .start();
        process.getOutputStream().close();
        try {
            Awaiting.until(TIME_MAX, words + " to end", () -> !process.isAlive(), printed::toString);
        } finally {
            process.destroyForcibly();
        }
        // Files.readString would reject the binary frames that openssl s_client prints if they arrive in time.
        return ended(words, process.exitValue(), exitCode, new String(Files.readAllBytes(printed), UTF_8));
    }

    private static List<String> words(String line, Object... values) {
        Iterator<Object> next = Arrays.asList(values).iterator();
        return Stream.of(line.split(" "))
                .map(word -> word.equals("%s") ? next.next().toString() : word)
                .toList();
    }

    private String ended(List<String> words, int exitCode, int expected, String printed) throws IOException {
        record(String.join(" ", words) + "\n" + printed);
        SecuredCluster.require(
                exitCode == expected, words + " ended with " + exitCode + ", not " + expected + ":\n" + printed);
        return printed;
    }

    String record(String text) throws IOException {
        Files.writeString(Files.createTempFile(directory, "kept-", ".txt"), text);
        return text;
    }
}
