package io.flotilla.suite.upgrade;

import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Entry point of {@code integration-tests/run upgrade}. */
@Command(
        name = "run upgrade",
        mixinStandardHelpOptions = true,
        description = "Upgrades a cluster of an earlier release broker by broker under load. No acknowledged record"
                + " may be lost, and all replicas must be identical.")
public final class UpgradeSuite implements Callable<Integer> {
    @Option(names = "--release", required = true, hidden = true)
    private String releaseClassPath = "";

    @Option(names = "--seed", paramLabel = "S", description = "Seed of the load; random by default.")
    private long seed = new SplittableRandom().nextInt(1_000_000);

    @Mixin
    private ScenarioRunner runner = new ScenarioRunner();

    private UpgradeSuite() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new UpgradeSuite()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        UpgradeScenario scenario = new UpgradeScenario(releaseClassPath);
        ScenarioResult result = runner.run("upgrade", seed, scenario);
        return ScenarioRunner.verdict(
                "upgrade",
                result.passed(),
                "seed=" + seed + " acknowledged=" + scenario.acknowledged() + result.cause());
    }
}
