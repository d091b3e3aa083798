package io.flotilla.suite.powerloss;

import io.flotilla.runner.Listing;
import io.flotilla.runner.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
        name = "voter-power-loss",
        description = "Cuts the power to a broker's disk immediately after it has voted, and kills the leader"
                + " that it elected. The term must not get a second leader. A trial without such a vote is"
                + " retried. Has the same requirements as power-loss.")
@Listing(duration = "30 s a trial", needs = "root, 3 GiB")
public final class VoterPowerLossSuite extends PowerLossTrials {
    @Override
    protected Verdict run() throws IOException {
        List<VoterPowerLossScenario> rounds = runRounds(VoterPowerLossScenario::new);
        List<Duration> ages =
                rounds.stream().flatMap(round -> round.voteAges().stream()).toList();
        long fresh = ages.stream().filter(age -> age.toMillis() < 10).count();
        int terms = 0;
        int doubles = 0;
        for (VoterPowerLossScenario round : rounds) {
            terms += ElectionSafetyChecker.terms(round.reigns());
            doubles += ElectionSafetyChecker.violations(round.reigns()).size();
        }
        return verdict(" votes=" + ages.size() + " within_10_ms=" + fresh + " terms_led=" + terms + " double_leaders="
                + doubles);
    }
}
