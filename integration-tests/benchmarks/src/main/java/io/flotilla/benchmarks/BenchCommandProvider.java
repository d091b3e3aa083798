package io.flotilla.benchmarks;

import io.flotilla.cli.CommandProvider;
import io.flotilla.cli.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Provides the {@code flotilla bench} command. */
public final class BenchCommandProvider implements CommandProvider {
    @Override
    public CommandLine command(Terminal terminal) {
        return new CommandLine(new Noun())
                .addSubcommand(new ThroughputBenchmark())
                .addSubcommand(new LatencyBenchmark());
    }

    @Command(
            name = "bench",
            synopsisSubcommandLabel = "VERB",
            description = "Benchmark your cluster, or three brokers on this machine.")
    private static final class Noun {}
}
