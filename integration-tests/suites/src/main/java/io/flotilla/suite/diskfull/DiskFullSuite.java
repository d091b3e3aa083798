package io.flotilla.suite.diskfull;

import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "disk-full",
        description = "Fills the brokers' disks while clients write, first one and then all. Needs root to"
                + " mount small in-memory file systems.")
@Listing(duration = "1 min", needs = "root, 3 GiB")
public final class DiskFullSuite extends Suite {
    @Option(names = "--seed", paramLabel = "S", description = "Seed for the traffic; random by default.")
    private long seed = randomSeed();

    @Option(names = "--trim", description = "Free the disks by trimming, deleting a topic and shortening retention.")
    private boolean trim = false;

    @Mixin
    private ScenarioRunner runner;

    @Override
    protected Verdict run() throws IOException {
        if (!"root".equals(System.getProperty("user.name"))) {
            return Verdict.skipped("it mounts disks, which needs root");
        }
        if (trim) {
            ScenarioResult result = runner.run(name(), seed, new TrimScenario());
            return Verdict.of(
                    result.passed(),
                    "seed=" + seed + " acknowledged=" + result.sends().acknowledged() + result.cause());
        }
        DiskFullScenario scenario = new DiskFullScenario();
        ScenarioResult result = runner.run(name(), seed, scenario);
        return Verdict.of(
                result.passed(),
                "seed=" + seed + " acknowledged=" + result.sends().acknowledged() + " read="
                        + result.read() + " resumed_after=" + ScenarioRunner.seconds(scenario.resumed())
                        + result.cause());
    }
}
