package io.flotilla.suite.powerloss;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Entry point of {@code integration-tests/run voter-power-loss}. */
@Command(
        name = "run voter-power-loss",
        mixinStandardHelpOptions = true,
        description = "Cuts the power to a broker's disk immediately after it has voted, and kills the leader"
                + " that it elected. The term must not get a second leader. A trial without such a vote is"
                + " retried. Has the same requirements as power-loss.")
public final class VoterPowerLossSuite implements Callable<Integer> {
    private static final String NAME = "voter-power-loss";

    @Mixin
    private PowerLossTrials trials;

    private VoterPowerLossSuite() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new VoterPowerLossSuite())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        List<VoterPowerLossScenario> rounds = trials.run(NAME, VoterPowerLossScenario::new);
        List<Duration> ages =
                rounds.stream().flatMap(round -> round.voteAges().stream()).toList();
        long fresh = ages.stream().filter(age -> age.toMillis() < 10).count();
        int terms = 0;
        int doubles = 0;
        for (VoterPowerLossScenario round : rounds) {
            terms += ElectionSafetyChecker.terms(round.reigns());
            doubles += ElectionSafetyChecker.violations(round.reigns()).size();
        }
        return trials.verdict(
                NAME,
                " votes=" + ages.size() + " within_10_ms=" + fresh + " terms_led=" + terms + " double_leaders="
                        + doubles);
    }
}
