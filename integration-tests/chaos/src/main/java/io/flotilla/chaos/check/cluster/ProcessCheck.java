package io.flotilla.chaos.check.cluster;

import io.flotilla.chaos.check.core.Check;
import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Event.FaultStep;
import io.flotilla.chaos.history.Event.LogComplaint;
import io.flotilla.chaos.history.Event.NodeExited;
import io.flotilla.chaos.history.Event.NodeStarted;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that brokers exit only when a fault explains it, and log no forbidden line (C21). After bit rot a broker may
 * log RocksDB's report of a corrupt index while it rebuilds the index.
 */
public final class ProcessCheck implements Check {
    private static final String BIT_ROT = "BIT_ROT";
    private static final String CORRUPT_INDEX = "RocksDBException: Corruption: ";

    private final Violations violations;
    private final Map<Integer, Long> rotNanosByEpisode = new HashMap<>();
    private final Map<Integer, Long> rotNanosByNode = new HashMap<>();
    private final Map<Integer, LogComplaint> firstCorruptIndex = new TreeMap<>();

    public ProcessCheck(Violations violations) {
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
        } else if (event instanceof FaultStep step && step.fault().equals(BIT_ROT)) {
            long beganNanos = rotNanosByEpisode.computeIfAbsent(step.episode(), episode -> step.nanos());
            step.nodes().forEach(node -> rotNanosByNode.putIfAbsent(node, beganNanos));
        } else if (event instanceof LogComplaint complaint) {
            if (complaint.line().contains(CORRUPT_INDEX)) {
                firstCorruptIndex.putIfAbsent(complaint.node(), complaint); // the fault names its victim only later
            } else {
                report(complaint);
            }
        }
    }

    @Override
    public void end() {
        firstCorruptIndex.values().stream()
                .filter(complaint -> complaint.nanos() < rotNanosByNode.getOrDefault(complaint.node(), Long.MAX_VALUE))
                .forEach(this::report);
    }

    private void report(LogComplaint complaint) {
        violations.add(CheckId.C21, complaint.nanos(), "node " + complaint.node() + " wrote: " + complaint.line());
    }
}
