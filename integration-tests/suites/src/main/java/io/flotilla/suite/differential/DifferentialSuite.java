package io.flotilla.suite.differential;

import io.flotilla.cluster.DirectoryTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Entry point of {@code integration-tests/run kafka-differential}. */
@Command(
        name = "run kafka-differential",
        mixinStandardHelpOptions = true,
        description = "Sends the same requests to a real Kafka broker and to Flotilla, in every version that"
                + " Flotilla supports, and compares the responses field by field. Intended differences are"
                + " listed with their reasons.")
public final class DifferentialSuite implements Callable<Integer> {
    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "Directory for data and logs; default a temporary directory.")
    private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

    private DifferentialSuite() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new DifferentialSuite()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        Path runDirectory = Files.createTempDirectory(directory, "flotilla-kafka-differential-");
        try {
            DifferentialRun.Result result = new DifferentialRun(runDirectory).run();
            result.faults().forEach(System.out::println);
            boolean passed = result.faults().isEmpty();
            System.out.println(String.format(
                    Locale.ROOT,
                    "VERDICT kafka-differential %s requests=%d fields=%d intended=%d faults=%d%s",
                    passed ? "PASS" : "FAIL",
                    result.requests(),
                    result.fields(),
                    result.intended(),
                    result.faults().size(),
                    passed ? "" : " logs=" + runDirectory));
            if (passed) {
                DirectoryTree.delete(runDirectory);
            }
            return passed ? 0 : 1;
        } catch (IOException | IllegalStateException failure) {
            failure.printStackTrace(System.out);
            System.out.println("VERDICT kafka-differential FAIL cause="
                    + String.valueOf(failure.getMessage()).lines().findFirst().orElse("") + " logs=" + runDirectory);
            return 1;
        }
    }
}
