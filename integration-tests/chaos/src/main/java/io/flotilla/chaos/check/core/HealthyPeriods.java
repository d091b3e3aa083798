package io.flotilla.chaos.check.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The periods in which the cluster must work: no fault is active, has just ended, or is about to be armed. */
public final class HealthyPeriods {
    private record Span(long from, long to) {}

    private final List<Span> spans = new ArrayList<>();

    private HealthyPeriods() {}

    /** @param end the end of the time under consideration */
    public static HealthyPeriods of(FaultTimeline faultTimeline, CheckerSettings settings, long end) {
        long grace = settings.grace().toNanos();
        var intervals = new ArrayList<>(faultTimeline.intervals());
        intervals.sort(Comparator.comparingLong(FaultTimeline.Interval::armedNanos));
        var healthy = new HealthyPeriods();
        long from = grace;
        for (FaultTimeline.Interval interval : intervals) {
            healthy.add(
                    from,
                    Math.min(end, interval.armedNanos() - settings.armingLead().toNanos()));
            from = Math.max(from, interval.disarmedNanos() == Long.MAX_VALUE ? end : interval.disarmedNanos() + grace);
        }
        healthy.add(from, end);
        return healthy;
    }

    private void add(long from, long to) {
        if (from < to) {
            spans.add(new Span(from, to));
        }
    }

    public boolean contains(long nanos) {
        return spans.stream().anyMatch(span -> span.from <= nanos && nanos <= span.to);
    }

    /** Returns the length in nanoseconds of the longest healthy period within a span. */
    public long longestWithin(long from, long to) {
        long longest = 0;
        for (Span span : spans) {
            longest = Math.max(longest, Math.min(to, span.to) - Math.max(from, span.from));
        }
        return longest;
    }
}
