package io.flotilla.chaos.report;

import io.flotilla.chaos.history.Event.ResourcesRead;
import io.flotilla.chaos.report.Chart.Curve;
import io.flotilla.chaos.report.Chart.Pen;
import io.flotilla.chaos.report.Chart.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The charts of latency, throughput, consumer lag and resource usage, shaded where faults were active. */
final class CurveCharts {
    private static final int TALL = 250;
    private static final int MIDDLE = 150;
    private static final int LOW = 100;

    private final RunFigures figures;

    CurveCharts(RunFigures figures) {
        this.figures = figures;
    }

    Markup latency() {
        List<Curve> curves = List.of(
                curve("max of a second", "soft", Pen.THIN, Second::maxMicros),
                curve("p99.9", "n4", Pen.LINE, Second::p999Micros),
                curve("p99", "n2", Pen.LINE, Second::p99Micros),
                curve("p50", "n0", Pen.LINE, Second::p50Micros),
                curve("longest failed", "bad", Pen.DOTS, Second::failedMaxMicros),
                curve("longest unknown", "doubt", Pen.DOTS, Second::unknownMaxMicros));
        return shaded().draw("Latency of sends over time", TALL, Unit.MICROS, curves);
    }

    Markup throughput() {
        List<Curve> curves = List.of(
                curve("records read/s", "n5", Pen.THIN, Second::polled),
                curve("sends ok/s", "n0", Pen.LINE, Second::ok),
                curve("sends failed/s", "bad", Pen.LINE, Second::failed),
                curve("sends unknown/s", "doubt", Pen.LINE, Second::unknown));
        return shaded().draw("Sends and reads a second", MIDDLE, Unit.COUNT, curves);
    }

    Markup unseen() {
        Curve curve = curve("records acknowledged, not yet read", "n3", Pen.LINE, Second::unseen);
        return shaded().draw("Records acknowledged and not yet read", LOW, Unit.COUNT, List.of(curve));
    }

    Markup resource(String title, Unit unit, Function<ResourcesRead, Long> value) {
        List<Curve> curves = new ArrayList<>();
        figures.resources().forEach((node, readings) -> {
            List<Double> seconds = readings.stream()
                    .map(reading -> Math.round(reading.nanos() / 1e6) / 1e3)
                    .toList();
            List<Long> values = readings.stream().map(value).toList();
            curves.add(new Curve("node " + node, TimelineChart.colorOf(node), Pen.LINE, seconds, values));
        });
        Markup chart = shaded().draw(title + " per node over time", LOW, unit, curves);
        return new Markup().open("div").element("h3", title).add(chart).close("div");
    }

    /** Leaves out the last second, of which there is only a part. */
    private Curve curve(String label, String color, Pen pen, Function<Second, Long> value) {
        List<Second> seconds = figures.seconds();
        int whole = Math.max(1, seconds.size() - 1);
        return new Curve(
                label,
                color,
                pen,
                null,
                seconds.stream().limit(whole).map(value).toList());
    }

    private Chart shaded() {
        var chart = new Chart(figures);
        figures.bars().forEach(bar -> chart.mark("shade", bar.startNanos(), bar.endNanos(), "", bar.fault()));
        return chart;
    }
}
