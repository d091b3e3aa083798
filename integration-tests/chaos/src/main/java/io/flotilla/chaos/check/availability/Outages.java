package io.flotilla.chaos.check.availability;

import io.flotilla.chaos.check.core.Check;
import io.flotilla.chaos.check.core.FaultTimeline;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Event.Probed;
import io.flotilla.chaos.history.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Collects the outages of a history's probes. */
public final class Outages implements Check {
    /** Shorter waits are not kept, so that memory grows with the outages and not with the requests. */
    private static final Duration LENGTH_MIN = Duration.ofMillis(500);

    private final Map<String, Probed> latest = new TreeMap<>();
    private final List<Outage> outages = new ArrayList<>();

    @Override
    public void accept(Event event) {
        if (event instanceof Probed probed) {
            Probed before = latest.put(probed.probe(), probed);
            if (probed.outcome() == Outcome.OK && probed.nanos() - probed.startNanos() >= LENGTH_MIN.toNanos()) {
                outages.add(new Outage(
                        probed.probe(), probed.startNanos(), probed.nanos(), before == null ? "" : before.error()));
            }
        }
    }

    /** Adds the outages that never ended. A probe that still waits when it is stopped records that as its last attempt. */
    @Override
    public void end() {
        latest.values().stream()
                .filter(last -> last.outcome() != Outcome.OK)
                .forEach(last -> outages.add(new Outage(last.probe(), last.startNanos(), last.nanos(), last.error())));
    }

    List<Outage> all() {
        return outages;
    }

    /** Returns the longest outage that overlaps a fault. */
    public Optional<Outage> longestDuring(FaultTimeline.Interval fault) {
        return outages.stream()
                .filter(outage -> outage.toNanos() > fault.armedNanos() && outage.fromNanos() < fault.disarmedNanos())
                .max(Comparator.comparing(Outage::length));
    }
}
