package io.flotilla.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.flotilla.chaos.check.CheckReport;
import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.CheckResult;
import io.flotilla.chaos.check.core.CheckResult.Status;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;

class ReportTest {
    private static final int SECONDS = 100;
    private static final int SENDS_PER_SECOND = 400;

    @TempDir
    @SuppressWarnings("NullAway.Init") // set before all tests
    private static Path run;

    @BeforeAll
    static void makeUpARun() {
        SyntheticRun.write(run, SECONDS, SENDS_PER_SECOND);
    }

    private static CheckReport report() {
        Map<CheckId, CheckResult> results = new EnumMap<>(CheckId.class);
        for (CheckId id : CheckId.values()) {
            results.put(id, new CheckResult(id, Status.VALID, 0, List.of(), "checked 39 812"));
        }
        results.put(CheckId.C12, new CheckResult(CheckId.C12, Status.SKIPPED, 0, List.of(), ""));
        String example =
                "value 1/70001 was acknowledged at orders-3 offset 418, where the final log has value 1/70002\n"
                        + "  0:41.2 send invoked by process 7 (episode 4: N3 on [5])\n  0:41.3 send ok at 418 "
                        + SyntheticRun.HOSTILE;
        results.put(CheckId.C1, new CheckResult(CheckId.C1, Status.INVALID, 2, List.of(example), "checked 39 | 812"));
        return new CheckReport(results, new TreeMap<>(Map.of("sends acknowledged", 39_812L, "records read", 35_000L)));
    }

    private static Document parsed(String html) throws Exception {
        var factory = DocumentBuilderFactory.newInstance();
        factory.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
        return factory.newDocumentBuilder().parse(new InputSource(new StringReader(html)));
    }

    @Test
    void shouldAddUpWhatTheHistoryHas() {
        RunFigures figures = FigureReader.read(run.resolve("history"));

        assertThat(figures.run())
                .hasValueSatisfying(started -> assertThat(started.seed()).isEqualTo(42));
        assertThat(figures.historyDefects()).isEmpty();
        CallFigures sends = figures.calls().get(0);
        assertThat(sends.ok() + sends.failed() + sends.unknown()).isEqualTo((long) SECONDS * SENDS_PER_SECOND);
        assertThat(sends.open()).isZero();
        assertThat(sends.p50Micros()).isBetween(2_000L, 8_000L);
        assertThat(figures.seconds()).hasSize(SECONDS + 1);
        assertThat(figures.seconds().stream().mapToLong(Second::ok).sum()).isEqualTo(sends.ok());
        assertThat(figures.seconds().stream().mapToLong(Second::failed).sum()).isEqualTo(sends.failed());
        assertThat(figures.seconds().stream().mapToLong(Second::polled).sum()).isEqualTo(figures.recordsPolled());
        assertThat(figures.errors().values()).containsExactly(sends.failed() + sends.unknown());
    }

    @Test
    void shouldPutTheStepsOfAFaultTogether() {
        RunFigures figures = FigureReader.read(run.resolve("history"));

        assertThat(figures.faults()).isEqualTo(10);
        FaultBar first = figures.bars().get(0);
        assertThat(first.fault()).isEqualTo("N1");
        assertThat(first.nodes()).containsExactly(1);
        assertThat(first.startNanos()).isEqualTo(3_000_000_000L);
        assertThat(first.endNanos()).isEqualTo(6_999_999_998L);
        assertThat(first.verified()).isTrue();
        assertThat(first.proof()).isEqualTo("pid 4711 is gone");
        assertThat(figures.bars().get(2).unverified()).isTrue();
    }

    @Test
    void shouldMeasureHowLongPartitionsWereWithoutALeader() {
        RunFigures figures = FigureReader.read(run.resolve("history"));

        assertThat(figures.failovers()).hasSize(10);
        FailoverFigures first = figures.failovers().get(0);
        assertThat(first.partitions()).isEqualTo(4); // of 16, those of the first of 5 brokers
        assertThat(first.recovered()).isEqualTo(4);
        assertThat(first.p50Millis()).isCloseTo(1_030, within(100.0));
        assertThat(first.maxMillis()).isGreaterThanOrEqualTo(first.p50Millis());
        assertThat(figures.failoversByKind().stream().map(FailoverFigures::fault))
                .containsExactly("N1", "N3", "N4", "N8", "N12", "N17", "N23");
    }

    @Test
    void shouldWriteOneWellFormedPageThatNeedsNothingElse() throws Exception {
        Path html = run.resolve("report.html");

        HtmlReport.write(run, report(), html);

        String page = Files.readString(html);
        Document document = parsed(page);
        assertThat(document.getElementsByTagName("figure").getLength()).isEqualTo(8);
        assertThat(document.getElementsByTagName("script").getLength()).isEqualTo(2);
        assertThat(document.getElementsByTagName("link").getLength()).isZero();
        assertThat(document.getElementsByTagName("img").getLength()).isZero();
        assertThat(page).doesNotContain("src=", "href=", "url(");
        assertThat(page.substring(0, page.indexOf("<script"))).doesNotContain("NaN");
        assertThat(document.getElementsByTagName("h1").item(0).getTextContent()).contains("INVALID");
        assertThat(page).contains("flotilla chaos replay " + run.getFileName() + " --backend netns --brokers 5");
        assertThat(page).contains("alert(&#39;x&#39;)").doesNotContain("alert('x')");
        assertThat(page.split("</script", -1))
                .as("a browser ends a script at the first such text")
                .hasSize(3);
    }

    @Test
    void shouldGiveAChartTheValuesOfEveryWholeSecond() throws Exception {
        RunFigures figures = FigureReader.read(run.resolve("history"));

        Document chart = parsed(new CurveCharts(figures).unseen().toString());

        JsonArray values = JsonParser.parseString(chart.getDocumentElement().getAttribute("data-plot"))
                .getAsJsonObject()
                .getAsJsonArray("curves")
                .get(0)
                .getAsJsonObject()
                .getAsJsonArray("values");
        assertThat(values.asList().stream().map(JsonElement::getAsLong))
                .containsExactlyElementsOf(figures.seconds().stream()
                        .limit(SECONDS)
                        .map(Second::unseen)
                        .toList());
        Element firstFault = (Element) chart.getElementsByTagName("span").item(0);
        assertThat(firstFault.getAttribute("style")).isEqualTo("left:3.000%;width:4.000%");
    }

    @Test
    void shouldShowARunOfWhichNothingIsKnown(@TempDir Path empty) throws Exception {
        SyntheticRun.write(empty, 0, 0);
        CheckReport nothing = new CheckReport(new EnumMap<>(CheckId.class), new TreeMap<>());

        HtmlReport.write(empty, nothing, empty.resolve("report.html"));
        FiguresMarkdown.write(empty, nothing, empty.resolve("figures.md"));

        assertThat(parsed(Files.readString(empty.resolve("report.html")))
                        .getElementsByTagName("figure")
                        .getLength())
                .isEqualTo(4);
        assertThat(Files.readString(empty.resolve("figures.md"))).contains("| seed | 42 |");
    }

    @Test
    void shouldPutTheFiguresDownAsTables() throws Exception {
        Path markdown = run.resolve("figures.md");

        FiguresMarkdown.write(run, report(), markdown);

        String page = Files.readString(markdown);
        assertThat(page).contains("# Chaos run ").contains("| C1 | lost write | invalid | 2 | checked 39 \\| 812 |");
        assertThat(page).contains("| N1 | SIGKILL, and a start after a while | 2 | 2 | 0 | 8.0 s |");
        assertThat(page).contains("| sends acknowledged | 39\u2009812 |");
        assertThat(page.lines().filter(line -> line.startsWith("| N1 | ")).count())
                .isEqualTo(2);
    }
}
