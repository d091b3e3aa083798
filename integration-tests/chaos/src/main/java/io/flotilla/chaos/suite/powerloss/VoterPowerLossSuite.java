package io.flotilla.chaos.suite.powerloss;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** This command is {@code integration-tests/run voter-power-loss}. */
@Command(
        name = "run voter-power-loss",
        mixinStandardHelpOptions = true,
        description =
                "Cuts the power of a broker's disk right behind its vote, and kills the leader it elected: the term"
                        + " must not get a second one. A trial without such a vote is tried again. Needs what power-loss needs.")
public final class VoterPowerLossSuite implements Callable<Integer> {
    private static final String NAME = "voter-power-loss";

    @Mixin
    private PowerTrials trials;

    private VoterPowerLossSuite() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new VoterPowerLossSuite())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        List<VoterOrdeal> rounds = trials.run(NAME, VoterOrdeal::new);
        List<Duration> ages =
                rounds.stream().flatMap(round -> round.voteAges().stream()).toList();
        long fresh = ages.stream().filter(age -> age.toMillis() < 10).count();
        int terms = 0;
        int doubles = 0;
        for (VoterOrdeal round : rounds) {
            terms += DoubleLeaders.terms(round.reigns());
            doubles += DoubleLeaders.of(round.reigns()).size();
        }
        return trials.verdict(
                NAME,
                " votes=" + ages.size() + " within_10_ms=" + fresh + " terms_led=" + terms + " double_leaders="
                        + doubles);
    }
}
