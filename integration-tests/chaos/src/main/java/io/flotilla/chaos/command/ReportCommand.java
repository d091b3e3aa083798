package io.flotilla.chaos.command;

import io.flotilla.chaos.check.CheckReport;
import io.flotilla.chaos.check.Checker;
import io.flotilla.chaos.check.core.CheckerSettings;
import io.flotilla.chaos.report.FiguresMarkdown;
import io.flotilla.chaos.report.HtmlReport;
import io.flotilla.cli.Terminal;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "report",
        description = {
            "Draw the history of a run as one self-contained HTML page.",
            "",
            "Checks the history again, and also writes the figures to figures.md."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla chaos report chaos-42", "  flotilla chaos report chaos-42 --output /tmp/report.html"})
final class ReportCommand implements Callable<Integer>, Task {
    private final Terminal terminal;

    @Parameters(paramLabel = "FOLDER", description = "The directory of the run.")
    private Path directory;

    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "The page to write (default: report.html in the run's directory).")
    private @Nullable Path output;

    @SuppressWarnings("NullAway.Init") // set by picocli
    ReportCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public String task() {
        return "draw the history of " + directory;
    }

    @Override
    public Integer call() throws IOException {
        RunDirectory run = new RunDirectory(directory).existing(task());
        CheckReport report = Checker.check(run.history(), CheckerSettings.defaults());
        Path page = output == null ? run.path().resolve(RunDirectory.REPORT) : output;
        HtmlReport.write(run.path(), report, page);
        FiguresMarkdown.write(run.path(), report, run.path().resolve(RunDirectory.FIGURES));
        terminal.out().println(page);
        terminal.out().flush();
        return ExitCode.OK.number();
    }
}
