package io.flotilla.chaos.quickstart;

import io.flotilla.cluster.ClusterSettings;
import io.flotilla.cluster.DirectoryTree;
import io.flotilla.cluster.ProcessCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Entry point of {@code deploy/quickstart}. */
@Command(
        name = "quickstart",
        mixinStandardHelpOptions = true,
        description = {
            "Starts three brokers on this machine and sends every line of the input. Halfway through it kills the"
                    + " broker that leads the most partitions and restarts it. Then it reads everything back and compares."
                    + " Last it deletes the data of all brokers, and restores their backup.",
            "Exits with 0 if no acknowledged line is missing, changed or duplicated and all replicas are"
                    + " identical, byte for byte; with 1 if a check fails or the cluster does not respond in time; and with"
                    + " 2 if the input cannot be used."
        })
public final class Quickstart implements Callable<Integer> {
    private static final int FAILED = 1;
    private static final int WRONG_INPUT = 2;
    private static final int BROKERS = 3;

    @Option(
            names = "--input",
            paramLabel = "FILE",
            description = "Send the lines of this file. The key is the first column of a .csv file, the member \"id\""
                    + " of a .json file, and otherwise the first word. By default the project's source files are"
                    + " sent, keyed by file name.")
    private Optional<Path> input = Optional.empty();

    @Option(
            names = "--keep",
            description =
                    "Leave the brokers and the web console running, and print how to stop them. Their data is not deleted.")
    private boolean keep;

    @Option(names = "--project", hidden = true, description = "Root of the checkout whose sources are sent.")
    private Path project = Path.of("");

    private final PrintWriter out;
    private final long startNanos = System.nanoTime();

    private Quickstart(PrintWriter out) {
        this.out = out;
    }

    public static void main(String[] arguments) {
        var out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        System.exit(new CommandLine(new Quickstart(out))
                .setExecutionExceptionHandler((failure, command, parsed) -> report(failure))
                .execute(arguments));
    }

    private static int report(Exception failure) {
        boolean wrongInput = failure instanceof InputRefused;
        System.err.println("error: " + (failure.getMessage() == null ? failure : failure.getMessage()));
        if (failure instanceof InputRefused refused) {
            System.err.println("  try: " + refused.remedy());
        }
        return wrongInput ? WRONG_INPUT : FAILED;
    }

    @Override
    public Integer call() throws IOException {
        LineInput lines = input.isPresent() ? new FileInput(input.get()) : SourceFiles.trackedIn(project);
        long lineCount = LineInput.count(lines);
        printProgress("input: " + lines.description() + ", " + Report.number(lineCount) + " lines, keyed by "
                + lines.keyDescription());

        Path directory = Files.createTempDirectory("flotilla-quickstart-");
        printProgress("starting " + BROKERS + " brokers; data and logs are in " + directory);
        boolean passed = false;
        try (LineHistory history = LineHistory.open(directory.resolve("history"), lineCount);
                ProcessCluster cluster = ProcessCluster.start(settings(directory));
                ConsoleProcess console =
                        ConsoleProcess.start(project, cluster.bootstrap(), directory.resolve("console.log"))) {
            printProgress("brokers are ready at " + cluster.bootstrap());
            printProgress("console: " + console.url());
            Outcome outcome = new Demonstration(cluster, history, this::printProgress).run(lines, lineCount);
            passed = outcome.passed()
                    && (keep
                            || Disaster.isSurvived(
                                    cluster,
                                    ClusterSettings.of(BROKERS, directory.resolve("restored")),
                                    this::printProgress));
            out.println();
            Report.lines(outcome).forEach(out::println);
            out.println();
            out.println(passed ? "RESULT PASS" : "RESULT FAIL");
            if (keep) {
                leaveRunning(cluster, console, directory);
            }
        } finally {
            if (!passed && !keep) {
                System.err.println("data and logs are kept in " + directory);
            }
        }
        if (passed && !keep) {
            DirectoryTree.delete(directory);
        }
        return passed ? 0 : FAILED;
    }

    /** With {@code --keep} the user may continue with Kafka's tools, which expect topics to be created on first use. */
    private static ClusterSettings settings(Path directory) throws IOException {
        return ClusterSettings.of(BROKERS, directory)
                .withKafka()
                .with("auto.create.topics.enable", "true")
                .with("archive.url", "file:" + Files.createDirectory(directory.resolve("backup")))
                .with("archive.point.interval.ms", "2000");
    }

    private void leaveRunning(ProcessCluster cluster, ConsoleProcess console, Path directory) {
        String pids =
                cluster.runningIds().stream()
                                .map(id -> Long.toString(cluster.pid(id)))
                                .collect(Collectors.joining(" ")) + " " + console.leaveRunning();
        cluster.leaveRunning();
        List.of(
                        "",
                        "The brokers keep running.",
                        "  bootstrap  " + cluster.bootstrap(),
                        "  kafka      " + cluster.bootstrapServers(),
                        "  console    " + console.url(),
                        "  topic      " + Demonstration.TOPIC,
                        "  pids       " + pids,
                        "  data       " + directory,
                        "Stop them:   kill " + pids + "    and remove the data:   rm -r " + directory)
                .forEach(out::println);
    }

    private void printProgress(String event) {
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        out.println(String.format(Locale.ROOT, "[%5.1f s] %s", seconds, event));
    }
}
