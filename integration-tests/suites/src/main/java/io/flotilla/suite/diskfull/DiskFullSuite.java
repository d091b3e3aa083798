package io.flotilla.suite.diskfull;

import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Entry point of {@code integration-tests/run disk-full}. */
@Command(
        name = "run disk-full",
        mixinStandardHelpOptions = true,
        description = "Fills the brokers' disks while clients write, first one and then all. Needs root to"
                + " mount small in-memory file systems.")
public final class DiskFullSuite implements Callable<Integer> {
    private static final String NAME = "disk-full";

    @Option(names = "--seed", paramLabel = "S", description = "Seed for the traffic; random by default.")
    private long seed = new SplittableRandom().nextInt(1_000_000);

    @Mixin
    private ScenarioRunner runner;

    private DiskFullSuite() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new DiskFullSuite()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        if (!"root".equals(System.getProperty("user.name"))) {
            System.out.println("VERDICT disk-full SKIPPED it mounts disks, which needs root");
            return 0;
        }
        DiskFullScenario scenario = new DiskFullScenario();
        ScenarioResult scenarioResult = runner.run(NAME, seed, scenario);
        return ScenarioRunner.verdict(
                NAME,
                scenarioResult.passed(),
                "seed=" + seed + " acknowledged=" + scenarioResult.sends().acknowledged() + " read="
                        + scenarioResult.read() + " resumed_after=" + ScenarioRunner.seconds(scenario.resumed())
                        + scenarioResult.cause());
    }
}
