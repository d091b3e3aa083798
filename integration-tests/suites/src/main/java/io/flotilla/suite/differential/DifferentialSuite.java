package io.flotilla.suite.differential;

import io.flotilla.cluster.DirectoryTree;
import io.flotilla.suite.differential.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Entry point of {@code integration-tests/run kafka-differential}. */
@Command(
        name = "run kafka-differential",
        mixinStandardHelpOptions = true,
        description = "Sends the same requests to Apache Kafka and to Flotilla, in every version that"
                + " Flotilla supports, and compares the responses field by field. Intended differences are"
                + " listed with their reasons.")
public final class DifferentialSuite implements Callable<Integer> {
    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "Directory for data and logs; default a temporary directory.")
    private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

    @Option(
            names = "--scenarios",
            paramLabel = "NAME",
            split = ",",
            completionCandidates = ScenarioNames.class,
            description = "Runs only these scenarios, out of: ${COMPLETION-CANDIDATES}.")
    private Set<String> scenarios = new HashSet<>();

    @Option(names = "--keep", description = "Keeps the responses and logs even if the suite passes.")
    private boolean keep;

    @Spec
    private CommandSpec command;

    /** The names of all scenarios. */
    static final class ScenarioNames implements Iterable<String> {
        static List<String> all() {
            return ClusterSetup.ALL.stream()
                    .flatMap(setup -> setup.scenarios().stream())
                    .map(Scenario::name)
                    .toList();
        }

        @Override
        public Iterator<String> iterator() {
            return all().iterator();
        }
    }

    private DifferentialSuite() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new DifferentialSuite()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        List<ClusterSetup> setups = selectedSetups();
        if (!Files.isDirectory(directory)) { // before Java 17.0.14, the call rejects a symbolic link
            Files.createDirectories(directory);
        }
        Path runDirectory = Files.createTempDirectory(directory, "flotilla-kafka-differential-");
        try {
            DifferentialRun.Result result = new DifferentialRun(runDirectory).run(setups);
            Report report = new Report();
            for (DifferentialRun.Recorded recorded : result.scenarios()) {
                report.add(recorded, runDirectory);
            }
            if (result.scenarios().size() == ScenarioNames.all().size()) {
                report.checkCompleteness(result.offered().keySet());
            }
            report.faults().forEach(System.out::println);
            boolean passed = report.faults().isEmpty();
            boolean kept = keep || !passed;
            System.out.println("VERDICT kafka-differential " + (passed ? "PASS " : "FAIL ") + report.summary()
                    + (kept ? " logs=" + runDirectory : ""));
            if (!kept) {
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

    private List<ClusterSetup> selectedSetups() {
        for (String name : scenarios) {
            if (!ScenarioNames.all().contains(name)) {
                throw new ParameterException(
                        command.commandLine(),
                        "there is no scenario '" + name + "'; choose from " + ScenarioNames.all());
            }
        }
        return ClusterSetup.ALL.stream()
                .map(setup -> scenarios.isEmpty() ? setup : setup.only(scenarios))
                .filter(setup -> !setup.stages().isEmpty())
                .toList();
    }
}
