package io.flotilla.chaos.command;

import io.flotilla.chaos.backend.Backend;
import io.flotilla.chaos.check.CheckReport;
import io.flotilla.chaos.check.Checker;
import io.flotilla.chaos.check.core.CheckerSettings;
import io.flotilla.chaos.report.FiguresMarkdown;
import io.flotilla.chaos.report.HtmlReport;
import io.flotilla.chaos.run.ChaosRun;
import io.flotilla.chaos.run.RunSettings;
import io.flotilla.chaos.run.RunSummary;
import io.flotilla.cli.Terminal;
import io.flotilla.cli.failure.ExitCode;
import java.io.IOException;
import java.util.Locale;

/** Runs a plan, checks the history, writes the reports, and prints the verdict. */
record CheckedRun(Terminal terminal, RunDirectory directory) {

    /** Returns the exit code. */
    int run(Backend backend, RunSettings settings) throws IOException {
        terminal.err()
                .printf(
                        Locale.ROOT,
                        "chaos: seed %d, %d episodes in %s on %d brokers (%s), directory %s%n",
                        settings.plan().seed(),
                        settings.plan().episodes().size(),
                        settings.plan().lengthMillis() / 1000 + " s",
                        backend.nodes().size(),
                        backend.name(),
                        directory.path());
        RunSummary summary = ChaosRun.run(settings, backend, directory.path());
        backend.close(); // checking takes a while, and needs no brokers

        CheckReport report = Checker.check(directory.history(), CheckerSettings.defaults());
        report.writeTo(directory.path());
        HtmlReport.write(directory.path(), report, directory.path().resolve(RunDirectory.REPORT));
        FiguresMarkdown.write(directory.path(), report, directory.path().resolve(RunDirectory.FIGURES));
        terminal.out().print(report.toText(RunDirectory.EXAMPLES_SHOWN));
        summary.remarks().forEach(remark -> terminal.out().println("remark: " + remark));
        boolean passes = report.passes() && summary.remarks().isEmpty();
        terminal.out()
                .printf(
                        Locale.ROOT,
                        "VERDICT chaos %s %s seed=%d brokers=%d seconds=%d report=%s%n",
                        passes ? "PASS" : "FAIL",
                        report.verdict().name().toLowerCase(Locale.ROOT),
                        settings.plan().seed(),
                        backend.nodes().size(),
                        summary.seconds(),
                        directory.path().resolve(RunDirectory.REPORT));
        terminal.out().flush();
        return (passes ? ExitCode.OK : ExitCode.FAILED).number();
    }
}
