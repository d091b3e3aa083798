package io.flotilla.chaos.report;

import com.google.gson.Gson;
import io.flotilla.chaos.history.Event.PhaseBegan;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A chart over the time of a run. The page has it as a figure with JSON in an attribute, from which {@code report.js}
 * has uPlot draw the axes and curves. Marks are plain elements on top of the plot.
 */
final class Chart {
    private static final Gson JSON = new Gson();

    enum Unit {
        COUNT,
        MICROS,
        BYTES
    }

    enum Pen {
        LINE,
        THIN,
        DOTS
    }

    /**
     * A curve has values in the order of their times.
     *
     * @param color   names a variable of the style sheet
     * @param seconds since the run began; null if there is one value for each second
     * @param values  less than 0 where there is none
     */
    record Curve(
            String label, String color, Pen pen, @Nullable List<Double> seconds, List<Long> values) {}

    private record Plot(double lastSecond, int height, Unit unit, List<Curve> curves) {}

    private final RunFigures figures;
    private final double lastSecond;
    private final Markup marks = new Markup();

    Chart(RunFigures figures) {
        this.figures = figures;
        this.lastSecond = Math.max(1, figures.lastNanos() / 1e9);
    }

    Markup marks() {
        return marks;
    }

    /** Adds a mark that reaches from one time to another, and shows its title under the pointer. */
    void mark(String type, long fromNanos, long toNanos, String text, String title) {
        double left = percent(fromNanos);
        String style = String.format(Locale.ROOT, "left:%.3f%%;width:%.3f%%", left, percent(toNanos) - left);
        marks.element("span", text, "class", "mark " + type, "style", style, "title", title);
    }

    private double percent(long nanos) {
        return 100 * Math.max(0, Math.min(1, nanos / 1e9 / lastSecond));
    }

    /**
     * Ends the chart with the phases of the run.
     *
     * @param title  for those who cannot see it
     * @param height of the plot in pixels; 0 for that of the marks
     */
    Markup draw(String title, int height, Unit unit, List<Curve> curves) {
        for (PhaseBegan phase : figures.phases()) {
            mark("phase", phase.nanos(), phase.nanos(), "", phase.phase() + " from " + Numbers.moment(phase.nanos()));
        }
        String plot = JSON.toJson(new Plot(lastSecond, height, unit, curves));
        var figure = new Markup().open("figure", "aria-label", title, "data-plot", plot);
        figure.open("div", "class", "marks").add(marks).close("div");
        return figure.close("figure").line();
    }
}
