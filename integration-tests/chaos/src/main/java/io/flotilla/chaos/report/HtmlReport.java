package io.flotilla.chaos.report;

import io.flotilla.chaos.check.CheckReport;
import io.flotilla.chaos.check.core.CheckResult;
import io.flotilla.chaos.history.Event.ResourcesRead;
import io.flotilla.chaos.history.Event.RunStarted;
import io.flotilla.chaos.report.Chart.Unit;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** A run and its verdict as one HTML page that needs no other file and no network. */
public final class HtmlReport {
    /** Of a run's directory: where its history is. */
    static final String HISTORY = "history";

    /** The library that draws charts lies here, in the version that the module's pom names. */
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/";

    private final String name;
    private final RunFigures figures;
    private final CheckReport report;
    private final Markup page = new Markup();

    private HtmlReport(String name, RunFigures figures, CheckReport report) {
        this.name = name;
        this.figures = figures;
        this.report = report;
    }

    /**
     * Reads the history of a run and writes the page.
     *
     * @param runDirectory with the directory {@value #HISTORY}
     * @param htmlFile     is replaced if it is there
     * @throws UncheckedIOException if the page cannot be written or the history not be read
     * @throws io.flotilla.chaos.history.HistoryException if there is no history
     */
    public static void write(Path runDirectory, CheckReport report, Path htmlFile) {
        RunFigures figures = FigureReader.read(runDirectory.resolve(HISTORY));
        try {
            Files.writeString(htmlFile, page(nameOf(runDirectory), figures, report));
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot write the report " + htmlFile, failure);
        }
    }

    static String nameOf(Path runDirectory) {
        Path name = runDirectory.toAbsolutePath().normalize().getFileName();
        return name == null ? "run" : name.toString();
    }

    static String page(String name, RunFigures figures, CheckReport report) {
        return "<!DOCTYPE html>\n" + new HtmlReport(name, figures, report).page();
    }

    private Markup page() {
        page.open("html", "xmlns", "http://www.w3.org/1999/xhtml", "lang", "en").line();
        page.open("head").empty("meta", "charset", "utf-8");
        page.empty("meta", "name", "viewport", "content", "width=device-width, initial-scale=1");
        page.element("title", "Chaos run " + name + ": " + report.verdict());
        page.code("style", resource(UPLOT + "dist/uPlot.min.css") + resource("report.css"));
        page.close("head").line();
        page.open("body").line();
        header();
        verdicts();
        violations();
        timeline();
        seconds();
        page.add(ReportTables.faults(figures));
        page.add(ReportTables.failovers(figures));
        page.add(ReportTables.calls(figures));
        resources();
        page.add(ReportTables.counters(figures, report));
        page.add(ReportTables.settings(figures));
        page.code("script", "/*\n" + resource(UPLOT + "LICENSE") + "\n*/" + resource(UPLOT + "dist/uPlot.iife.min.js"));
        page.code("script", resource("report.js"));
        return page.close("body").close("html").line();
    }

    private static String resource(String name) {
        try (InputStream in = HtmlReport.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is not on the class path: put all jars of tools/ on it");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot read " + name, failure);
        }
    }

    private void header() {
        String verdict = report.verdict().name();
        page.open("h1").text("Chaos run " + name);
        page.element("span", verdict, "class", "badge " + verdict.toLowerCase(Locale.ROOT))
                .close("h1")
                .line();
        page.element("p", summary(), "class", "soft").line();
        page.open("dl", "class", "facts");
        figures.run().ifPresent(this::runFacts);
        fact("duration", Numbers.duration(figures.lastNanos()));
        fact("sends acknowledged", Numbers.count(figures.calls().get(0).ok()));
        fact("records read", Numbers.count(figures.recordsPolled()));
        fact("faults", Numbers.count(figures.faults()));
        fact("leader changes", Numbers.count(figures.leaderChanges()));
        page.close("dl").line();
        page.element("p", "The same plan again:", "class", "soft");
        page.element("pre", RunNames.replay(name, figures.run())).line();
        for (String unsound : figures.historyDefects()) {
            page.element("p", "The history is incomplete: " + unsound + ".", "class", "warning")
                    .line();
        }
    }

    private void runFacts(RunStarted run) {
        fact("seed", Long.toString(run.seed()));
        fact("profile", run.profile());
        fact("backend", RunNames.setting(run, "backend"));
        fact("brokers", Integer.toString(run.brokers()));
        fact("version", RunNames.setting(run, "version"));
    }

    private void fact(String term, String value) {
        if (!value.isEmpty()) {
            page.open("div").element("dt", term).element("dd", value).close("div");
        }
    }

    private String summary() {
        long violated = report.violated().size();
        long judged = report.results().values().stream()
                .filter(result -> result.status() != CheckResult.Status.SKIPPED)
                .count();
        return switch (report.verdict()) {
            case VALID -> "All " + judged + " checks that apply hold.";
            case INVALID ->
                violated + (violated == 1 ? " check is" : " checks are") + " violated, of " + judged + " that apply.";
            case UNKNOWN, SKIPPED ->
                "Nothing is violated, but not every check could be made: such a run does not pass.";
        };
    }

    private void verdicts() {
        page.element("h2", "Verdict").line();
        page.open("div", "class", "scroll").open("table", "class", "wide");
        ReportTables.head(page, "check", "", "verdict", "#violations", "what was checked");
        for (CheckResult result : report.results().values()) {
            String status = result.status().name();
            page.open("tr").element("td", result.id().name());
            page.element("td", result.id().title(), "title", result.id().violation());
            page.element("td", status.toLowerCase(Locale.ROOT), "class", status.toLowerCase(Locale.ROOT) + "-text");
            page.element("td", Numbers.count(result.violations()), "class", "number");
            page.element("td", result.note(), "class", "note").close("tr").line();
        }
        page.close("table").close("div").line();
    }

    private void violations() {
        if (report.violated().isEmpty()) {
            return;
        }
        page.element("h2", "Violations").line();
        for (CheckResult result : report.results().values()) {
            if (result.status() == CheckResult.Status.INVALID) {
                page.element("h3", result.id() + " " + result.id().title() + ": " + Numbers.count(result.violations()));
                page.element("p", "A violation: " + result.id().violation() + ".", "class", "soft");
                for (String example : result.examples()) {
                    // The checker tells what belongs to an example behind bars: who sent, who polled, who has it.
                    page.element("pre", example.replace(" | ", "\n    ")).line();
                }
            }
        }
    }

    private void timeline() {
        page.element("h2", "Faults and leaders").line();
        page.element(
                "p",
                "Bars are faults, from arming to disarming; one with a dashed outline could not be shown to have had an"
                        + " effect. Crosses are ends of processes, triangles starts, dotted lines phases of the run."
                        + " Below, a lane for each partition has the color of its leader.",
                "class",
                "soft");
        page.add(TimelineChart.draw(figures));
        int left = figures.leaders().size() - TimelineChart.LANES_MAX;
        if (left > 0) {
            page.element("p", left + " more partitions are not drawn.", "class", "soft");
        }
    }

    private void seconds() {
        var charts = new CurveCharts(figures);
        page.element("h2", "Latency of sends");
        page.element("p", "Faults were active where it is shaded. Point at a second for its values.", "class", "soft");
        page.element("noscript", "A script within this page draws the curves: allow it to run.", "class", "warning");
        page.add(charts.latency());
        page.element("h2", "Throughput").add(charts.throughput());
        page.element("h2", "Not read yet").add(charts.unseen());
    }

    private void resources() {
        if (figures.resources().isEmpty()) {
            return;
        }
        page.element("h2", "Resources").open("div", "class", "grid2").line();
        var charts = new CurveCharts(figures);
        page.add(charts.resource("file descriptors", Unit.COUNT, ResourcesRead::descriptors));
        page.add(charts.resource("threads", Unit.COUNT, ResourcesRead::threads));
        page.add(charts.resource("heap after a collection", Unit.BYTES, ResourcesRead::heapBytes));
        page.add(charts.resource("disk", Unit.BYTES, ResourcesRead::diskBytes));
        page.close("div").line();
    }
}
