package io.flotilla.cli.doctor;

import io.flotilla.cli.argument.WaitTime;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The {@code --stuck-after} option of the doctor and the console. */
public final class StuckAfterOption {
    public static final Duration DEFAULT = Duration.ofMinutes(1);

    @Option(
            names = "--stuck-after",
            paramLabel = "DURATION",
            converter = WaitTime.Converter.class,
            description =
                    "Report a consumer group, a rebalance or a transaction that has made no progress for this long"
                            + " (default: 1m).")
    private WaitTime stuckAfter = new WaitTime(DEFAULT);

    public Duration duration() {
        return stuckAfter.duration();
    }
}
