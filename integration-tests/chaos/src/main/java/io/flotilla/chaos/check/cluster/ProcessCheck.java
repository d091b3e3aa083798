package io.flotilla.chaos.check.cluster;

import io.flotilla.chaos.check.core.Check;
import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.FaultTimeline;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Event.FaultStep;
import io.flotilla.chaos.history.Event.LogComplaint;
import io.flotilla.chaos.history.Event.NodeExited;
import io.flotilla.chaos.history.Event.NodeStarted;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks that brokers exit only when a fault explains it, and log no forbidden line (C21). After bit rot a broker may
 * log RocksDB's report of a corrupt index while it rebuilds the index. It may report a damaged entry of its write-ahead log
 * only after a fault that damages files; a crash or a power loss is none. Its watchdog may stop it only while a
 * fault breaks a part of its JVM. A history conflict needs an earlier fault that makes some disk lose synced data,
 * because the repair would otherwise hide a missing sync or a wrong commit.
 */
public final class ProcessCheck implements Check {
    /** A part of the message about a damaged entry that was not committed. */
    public static final String DAMAGED_ENTRY = "This member may have acknowledged it, so it must rejoin";

    /** A part of the message with which the watchdog ends a broker. */
    public static final String WATCHDOG_EXIT = "the watchdog stops the broker";

    public static final String OUT_OF_MEMORY = "java.lang.OutOfMemoryError";

    /** Parts of the messages about a history conflict. */
    public static final List<String> HISTORY_CONFLICTS = List.of(
            "this replica has diverged from",
            "has lost entries that it acknowledged",
            "rejecting a leader whose history conflicts");

    /** The faults that explain a line only while they are active on its broker, by a part of that line. */
    private static final Map<String, Predicate<FaultTimeline.Interval>> EXPLANATIONS_WHILE_ACTIVE =
            Map.of(WATCHDOG_EXIT, ProcessCheck::breaksJvm, OUT_OF_MEMORY, fault -> fault.is(FaultId.FULL_HEAP));

    /** The brokers' {@code watchdog.timeout.ms}. */
    private static final long WATCHDOG_TIMEOUT_MILLIS = 15_000;

    private static final String BIT_ROT = "BIT_ROT";

    /** The faults that explain a line, by a part of that line. */
    private static final Map<String, Set<String>> EXPLANATIONS = Map.of(
            "RocksDBException: Corruption: ",
            Set.of(BIT_ROT),
            DAMAGED_ENTRY,
            Set.of(BIT_ROT, "LYING_DISK", "IO_ERROR"));

    private static final Set<String> LOSING_SYNCED_DATA = Set.of(BIT_ROT, "LYING_DISK", "RESTORE_ONE", "RESTORE_ALL");

    private record Report(String text, int node) {}

    private record EpisodeFault(int episode, String fault) {}

    private final FaultTimeline faultTimeline;
    private final Violations violations;
    private final Map<EpisodeFault, Long> beganNanos = new HashMap<>();
    private final Map<Report, Long> explainedFromNanos = new HashMap<>();
    private final Map<Report, LogComplaint> firstReports = new LinkedHashMap<>();
    private boolean mayConflict;

    public ProcessCheck(FaultTimeline faultTimeline, Violations violations) {
        this.faultTimeline = faultTimeline;
        this.violations = violations;
    }

    @Override
    public void accept(Event event) {
        if (event instanceof NodeStarted) {
            violations.checked(CheckId.C21);
        } else if (event instanceof NodeExited exited) {
            violations.checked(CheckId.C21);
            if (!exited.expected()) {
                violations.add(
                        CheckId.C21,
                        exited.nanos(),
                        "node " + exited.node() + " ended with code " + exited.code() + ", which nothing explains");
            }
        } else if (event instanceof FaultStep step) {
            mayConflict |= LOSING_SYNCED_DATA.contains(step.fault());
            EXPLANATIONS.forEach((text, faults) -> {
                if (faults.contains(step.fault())) {
                    explain(text, step);
                }
            });
        } else if (event instanceof LogComplaint complaint
                && !isExplainedByActiveFault(complaint)
                && !isExplainedConflict(complaint)) {
            EXPLANATIONS.keySet().stream()
                    .filter(complaint.line()::contains)
                    .findAny()
                    .ifPresentOrElse( // a fault names its victims only later
                            text -> firstReports.putIfAbsent(new Report(text, complaint.node()), complaint),
                            () -> report(complaint));
        }
    }

    private boolean isExplainedConflict(LogComplaint complaint) {
        return mayConflict && HISTORY_CONFLICTS.stream().anyMatch(complaint.line()::contains);
    }

    private boolean isExplainedByActiveFault(LogComplaint complaint) {
        return EXPLANATIONS_WHILE_ACTIVE.entrySet().stream()
                .filter(explanation -> complaint.line().contains(explanation.getKey()))
                .anyMatch(explanation -> faultTimeline.isActiveOn(explanation.getValue(), complaint.node()));
    }

    private static boolean breaksJvm(FaultTimeline.Interval fault) {
        return fault.is(FaultId.STUCK_THREAD)
                || fault.is(FaultId.FULL_HEAP)
                || fault.is(FaultId.DEAD_LISTENER)
                || (fault.is(FaultId.FAILPOINT)
                        && sleepsPastWatchdogTimeout(fault.armed().parameters()));
    }

    private static boolean sleepsPastWatchdogTimeout(Map<String, String> failpoint) {
        String sleepMillis = failpoint.get("sleep.ms");
        return "sleep".equals(failpoint.get("action"))
                && sleepMillis != null
                && Long.parseLong(sleepMillis) >= WATCHDOG_TIMEOUT_MILLIS;
    }

    private void explain(String text, FaultStep step) {
        long began = beganNanos.computeIfAbsent(new EpisodeFault(step.episode(), step.fault()), first -> step.nanos());
        step.nodes().forEach(node -> explainedFromNanos.merge(new Report(text, node), began, Math::min));
    }

    @Override
    public void end() {
        firstReports.forEach((report, complaint) -> {
            if (complaint.nanos() < explainedFromNanos.getOrDefault(report, Long.MAX_VALUE)) {
                report(complaint);
            }
        });
    }

    private void report(LogComplaint complaint) {
        violations.add(CheckId.C21, complaint.nanos(), "node " + complaint.node() + " wrote: " + complaint.line());
    }
}
