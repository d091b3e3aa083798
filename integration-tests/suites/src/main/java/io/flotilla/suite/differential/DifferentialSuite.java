package io.flotilla.suite.differential;

import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.runner.WorkDirectory;
import io.flotilla.suite.checkout.Checkout;
import io.flotilla.suite.checkout.JvmFlags;
import io.flotilla.suite.differential.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "kafka-differential",
        description = "Sends the same requests to Apache Kafka and to Flotilla, in every version that"
                + " Flotilla supports, and compares the responses field by field. Intended differences are"
                + " listed with their reasons.")
@Listing(duration = "3 min", needs = "2 cores, 6 GiB")
public final class DifferentialSuite extends Suite {
    @Mixin
    private final WorkDirectory directory = workDirectory();

    @Option(
            names = "--scenarios",
            paramLabel = "NAME",
            split = ",",
            completionCandidates = ScenarioNames.class,
            description = "Runs only these scenarios, out of: ${COMPLETION-CANDIDATES}.")
    private Set<String> scenarios = new HashSet<>();

    @Option(names = "--keep", description = "Keeps the responses and logs even if the suite passes.")
    private boolean keep;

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

    @Override
    protected Verdict run() throws IOException {
        List<ClusterSetup> setups = selectedSetups();
        JvmFlags.useQuickStart();
        Checkout.kafkaLibraries(); // the download must not count toward the timeouts of the clusters
        if (keep) {
            directory.keep();
        }
        Path runDirectory = directory.path();
        DifferentialRun.Result result = new DifferentialRun(runDirectory).run(setups);
        Report report = new Report();
        for (DifferentialRun.Recorded recorded : result.scenarios()) {
            report.add(recorded, runDirectory);
        }
        if (result.scenarios().size() == ScenarioNames.all().size()) {
            report.checkCompleteness(result.offered().keySet());
        }
        report.faults().forEach(System.out::println);
        return Verdict.of(report.faults().isEmpty(), report.summary());
    }

    private List<ClusterSetup> selectedSetups() {
        for (String name : scenarios) {
            requireOption(
                    ScenarioNames.all().contains(name),
                    "there is no scenario '" + name + "'; choose from " + ScenarioNames.all());
        }
        return ClusterSetup.ALL.stream()
                .map(setup -> scenarios.isEmpty() ? setup : setup.only(scenarios))
                .filter(setup -> !setup.stages().isEmpty())
                .toList();
    }
}
