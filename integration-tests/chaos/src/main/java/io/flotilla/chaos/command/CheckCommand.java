package io.flotilla.chaos.command;

import io.flotilla.chaos.check.CheckReport;
import io.flotilla.chaos.check.Checker;
import io.flotilla.chaos.check.core.CheckerSettings;
import io.flotilla.cli.Terminal;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Task;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "check",
        description = {
            "Check the history of a run again.",
            "",
            "Reads only the history and writes judgement.json beside it. Exits with 0 only if the verdict is"
                    + " valid. Checking 10 million operations takes less than 512 MiB of heap."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla chaos check chaos-42", "  flotilla chaos check chaos-42 --json | jq .verdict"})
final class CheckCommand implements Callable<Integer>, Task {
    private final Terminal terminal;

    @Parameters(paramLabel = "FOLDER", description = "The directory of the run.")
    private Path directory;

    @Option(names = "--json", description = "Print the results as JSON.")
    private boolean json;

    @Option(
            names = "--operations-min",
            paramLabel = "COUNT",
            defaultValue = "1000",
            description =
                    "The fewest successful operations that a valid history must have (default:" + " ${DEFAULT-VALUE}).")
    private long operationsMin;

    @SuppressWarnings("NullAway.Init") // set by picocli
    CheckCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public String task() {
        return "check the history of " + directory;
    }

    @Override
    public Integer call() {
        RunDirectory run = new RunDirectory(directory).existing(task());
        CheckReport report =
                Checker.check(run.history(), CheckerSettings.defaults().withOkOperationsMin(operationsMin));
        report.writeTo(run.path());
        terminal.out().print(json ? report.toJson() : report.toText(RunDirectory.EXAMPLES_SHOWN));
        terminal.out().flush();
        return (report.passes() ? ExitCode.OK : ExitCode.FAILED).number();
    }
}
