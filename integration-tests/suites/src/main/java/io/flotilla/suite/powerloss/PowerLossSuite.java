package io.flotilla.suite.powerloss;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Entry point of {@code integration-tests/run power-loss}. */
@Command(
        name = "run power-loss",
        mixinStandardHelpOptions = true,
        description = "Cuts the power to the disks of one, two or all three brokers immediately after an"
                + " acknowledgement, and checks what survives. Needs root to mount the disks, Perl, and"
                + " e2fsprogs and xfsprogs to format them. A file system that this machine does not"
                + " support is skipped, with the reason.")
public final class PowerLossSuite implements Callable<Integer> {
    private static final String NAME = "power-loss";

    @Mixin
    private PowerLossTrials trials;

    private PowerLossSuite() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new PowerLossSuite())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        trials.run(NAME, AcknowledgedWriteScenario::new);
        return trials.verdict(NAME, "");
    }
}
