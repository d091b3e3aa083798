package io.flotilla.broker.metrics;

import java.util.List;

/**
 * The documentation of a metric.
 *
 * @param name as scraped
 * @param unit of its values; {@code 1} for counts
 * @param labels their names; empty if a broker has one series
 * @param help the description in the manual and in the scrape
 */
public record MetricDescription(String name, Kind kind, String unit, List<String> labels, String help) {
    public MetricDescription {
        labels = List.copyOf(labels);
    }

    /** The Prometheus metric types. */
    public enum Kind {
        /** Grows until the process ends; query its rate. */
        COUNTER,
        /** The current value. */
        GAUGE,
        /** Counts of events by upper bounds of their size. */
        HISTOGRAM,
        /** Number and sum of events; comes with a gauge {@code <name>_max} of the last minutes. */
        SUMMARY
    }
}
