package io.flotilla.chaos.run;

import io.flotilla.chaos.check.availability.DoctorFinding;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.workload.Recorder;
import io.flotilla.cli.CommandStyle;
import io.flotilla.cli.Terminal;
import io.flotilla.cli.tree.ClientCommands;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Runs the commands with which an operator checks a cluster, in this process, and records their results. */
record HealthCommands(Recorder recorder, String bootstrap) {
    private static final int OUTPUT_CHARS_MAX = 1_000;

    /** Runs {@code cluster show --wait healthy}, and returns its output unless it succeeds. */
    Optional<String> awaitHealthy(Duration timeout) {
        return run(
                "cluster show",
                all -> all.substring(Math.max(0, all.length() - OUTPUT_CHARS_MAX)),
                "--wait",
                "healthy=" + timeout.toSeconds() + "s");
    }

    /** Runs the doctor, and returns whether it has found something. */
    boolean doctor() {
        return run("doctor", DoctorFinding::summarize, "-o", "jsonl").isPresent();
    }

    private Optional<String> run(String command, UnaryOperator<String> shorten, String... options) {
        var written = new ByteArrayOutputStream();
        var stream = new PrintStream(written, true, StandardCharsets.UTF_8);
        var terminal = new Terminal(InputStream.nullInputStream(), stream, stream);
        var root = new CommandLine(CommandSpec.create().name("flotilla"));
        ClientCommands.addTo(root, terminal);
        CommandStyle.applyTo(root, terminal);
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(List.of(options));
        words.addAll(List.of("-b", bootstrap));

        long startNanos = recorder.nanos();
        int exitCode = root.execute(words.toArray(String[]::new));
        String output = exitCode == 0 ? "" : shorten.apply(written.toString(StandardCharsets.UTF_8));
        recorder.write(nanos -> new Event.HealthChecked(nanos, startNanos, command, exitCode, output));
        return exitCode == 0 ? Optional.empty() : Optional.of(output);
    }
}
