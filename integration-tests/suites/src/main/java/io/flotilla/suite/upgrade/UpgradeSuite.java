package io.flotilla.suite.upgrade;

import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.suite.checkout.Checkout;
import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "upgrade",
        description = "Upgrades a cluster of an earlier release broker by broker under load. No acknowledged record"
                + " may be lost, and all replicas must be identical. Needs a clone with the release's commit,"
                + " which it builds once.")
@Listing(duration = "4 min", needs = "2 cores, 3 GiB")
public final class UpgradeSuite extends Suite {
    /** The releases from which a rolling upgrade is supported. */
    enum Release {
        V0_2_0("fe8bd5e"),
        V0_3_0("a8a76fc0");

        private final String commit;

        Release(String commit) {
            this.commit = commit;
        }

        boolean hasTransactions() {
            return this != V0_2_0;
        }

        @Override
        public String toString() {
            return name().substring(1).replace('_', '.');
        }
    }

    @Option(
            names = "--from",
            paramLabel = "RELEASE",
            split = ",",
            description = "Releases to upgrade from: any of ${COMPLETION-CANDIDATES}; default all.")
    private List<Release> releases = List.of(Release.values());

    @Option(names = "--seed", paramLabel = "S", description = "Seed of the load; random by default.")
    private long seed = randomSeed();

    @Mixin
    private ScenarioRunner runner;

    @Override
    protected Verdict run() throws IOException {
        long acknowledged = 0;
        for (Release release : releases) {
            UpgradeScenario scenario =
                    new UpgradeScenario(Checkout.releaseClassPath(release.commit), release.hasTransactions());
            ScenarioResult result = runner.run(name() + "-" + release, seed, scenario);
            acknowledged += scenario.acknowledged();
            if (!result.passed()) {
                return Verdict.failed(
                        "seed=" + seed + " acknowledged=" + acknowledged + " from=" + release + result.cause());
            }
        }
        return Verdict.passed("seed=" + seed + " acknowledged=" + acknowledged);
    }
}
