package io.flotilla.chaos.command;

import io.flotilla.chaos.inject.InjectedBug;
import io.flotilla.chaos.port.ClientKind;
import io.flotilla.chaos.selftest.Selftest;
import io.flotilla.chaos.selftest.SelftestSettings;
import io.flotilla.chaos.selftest.SelftestTable;
import io.flotilla.cli.Terminal;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "selftest",
        description = {
            "Test the checker: inject bugs into brokers and verify that they are found.",
            "",
            "Each bug runs with each seed, in the scenario that exposes it. Brokers without a bug run the same"
                    + " scenarios and must raise no alarm. Finished runs are recorded in the directory, so an interrupted"
                    + " selftest resumes."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla chaos selftest --plants P1,P4 --seeds 3 --clean 2",
            "  flotilla chaos selftest --parallel 2                # all of it: five hours on two cores"
        })
final class SelftestCommand implements Callable<Integer>, Task {
    private final Terminal terminal;

    @Option(
            names = "--plants",
            paramLabel = "PLANTS",
            split = ",",
            description = "The bugs to inject: ${COMPLETION-CANDIDATES} (default: all).")
    private List<InjectedBug> bugs = List.of();

    @Option(
            names = "--client",
            paramLabel = "KIND",
            defaultValue = "flotilla",
            description = "The client library, flotilla or kafka. Runs with kafka go into the subdirectory kafka"
                    + " (default: ${DEFAULT-VALUE}).")
    private ClientKind client = ClientKind.FLOTILLA;

    @Option(
            names = "--seeds",
            paramLabel = "COUNT",
            defaultValue = "20",
            description = "The number of runs per bug, 0 or more (default: ${DEFAULT-VALUE}).")
    private int seeds;

    @Option(
            names = "--first-seed",
            paramLabel = "NUMBER",
            defaultValue = "1",
            description = "The seed of the first run; later runs count up (default: ${DEFAULT-VALUE}).")
    private long firstSeed;

    @Option(
            names = "--clean",
            paramLabel = "COUNT",
            defaultValue = "54",
            description = "The number of runs without a bug, 0 or more (default: ${DEFAULT-VALUE}).")
    private int clean;

    @Option(
            names = "--parallel",
            paramLabel = "COUNT",
            defaultValue = "1",
            description = "The number of concurrent runs, 1 to 8, each with its own cluster (default:"
                    + " ${DEFAULT-VALUE}). Brokers without enough CPU miss their deadlines; use 2 on two cores.")
    private int parallel;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            defaultValue = "chaos-selftest",
            description = "A new directory, or that of an earlier selftest to resume (default: ${DEFAULT-VALUE}).")
    private Path directory;

    @SuppressWarnings("NullAway.Init") // set by picocli
    SelftestCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public String task() {
        return "test the checker";
    }

    @Override
    public Integer call() throws IOException {
        SelftestTable table = Selftest.run(
                new SelftestSettings(
                        directory,
                        client,
                        bugs.isEmpty() ? EnumSet.allOf(InjectedBug.class) : EnumSet.copyOf(bugs),
                        firstSeed,
                        seeds,
                        clean,
                        parallel),
                terminal.err()::println);
        terminal.out().print(table.toText());
        terminal.out().println("VERDICT selftest " + (table.passes() ? "PASS" : "FAIL"));
        terminal.out().flush();
        return (table.passes() ? ExitCode.OK : ExitCode.FAILED).number();
    }
}
