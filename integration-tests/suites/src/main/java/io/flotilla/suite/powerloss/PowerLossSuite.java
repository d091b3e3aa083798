package io.flotilla.suite.powerloss;

import io.flotilla.runner.Listing;
import io.flotilla.runner.Verdict;
import java.io.IOException;
import picocli.CommandLine.Command;

@Command(
        name = "power-loss",
        description = "Cuts the power to the disks of one, two or all three brokers immediately after an"
                + " acknowledgement, and checks what survives. Needs root to mount the disks, Perl, and"
                + " e2fsprogs and xfsprogs to format them. A file system that this machine does not"
                + " support is skipped, with the reason.")
@Listing(duration = "15 s a trial", needs = "root, 3 GiB")
public final class PowerLossSuite extends PowerLossTrials {
    @Override
    protected Verdict run() throws IOException {
        runRounds(AcknowledgedWriteScenario::new);
        return verdict("");
    }
}
