package io.flotilla.suite.sim;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.chaos.check.Checker;
import io.flotilla.chaos.check.core.CheckResult;
import io.flotilla.chaos.check.core.CheckerSettings;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.history.Records;
import io.flotilla.chaos.history.RunClock;
import io.flotilla.chaos.workload.Recorder;
import io.flotilla.raftlog.partition.AppendResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Records the requests and responses of a simulation's producers and readers, and runs the {@link Checker} on them. It
 * also collects the violations that only a simulation can observe.
 *
 * <p>Threading: thread-safe.
 */
final class SimHistory implements AutoCloseable {
    private static final PartitionName PLACE = new PartitionName("sim", 0);
    private static final int VIOLATIONS_MAX = 32;

    /** This node's log is the final log, with which the checker compares the others. */
    private static final int FIRST_NODE = 1;

    private final Path directory;
    private final Recorder recorder;

    /** The producer and sequence number of the first value read at each offset. */
    @GuardedBy("this")
    private final Map<Long, List<Long>> read = new HashMap<>();

    @GuardedBy("this")
    private final Map<Integer, Set<Integer>> leadersByTerm = new HashMap<>();

    @GuardedBy("this")
    private final List<String> violations = new ArrayList<>();

    @GuardedBy("this")
    private @Nullable String firstExtent;

    @GuardedBy("this")
    private boolean readsDiffer;

    @GuardedBy("this")
    private int polls;

    @GuardedBy("this")
    private int acknowledged;

    @GuardedBy("this")
    private long trimmedTo;

    private SimHistory(Path directory, Recorder recorder) {
        this.directory = directory;
        this.recorder = recorder;
    }

    /** Starts a history in a directory, which is created if necessary. */
    static SimHistory open(Path directory, SimPlan plan) {
        Recorder recorder = Recorder.open(directory, "sim", new RunClock());
        recorder.write(nanos -> new Event.RunStarted(
                nanos, Event.RunStarted.FORMAT, plan.seed(), "sim", plan.nodes(), new TreeMap<>()));
        return new SimHistory(directory, recorder);
    }

    /** Returns the current time on the history's clock. */
    long nanos() {
        return recorder.nanos();
    }

    /** Records values that are about to be sent for the first time. */
    void sending(int producer, long firstSequence, int count) {
        if (firstSequence == 0) {
            // A producer without an id never retries, so it gets the same guarantees as an idempotent one.
            recorder.write(nanos -> new Event.ProducerOpened(nanos, producer, producer, true));
        }
        LongStream.range(firstSequence, firstSequence + count)
                .forEach(sequence -> recorder.write(
                        nanos -> new Event.SendInvoked(nanos, sequence + 1, producer, PLACE, producer, sequence, 0)));
    }

    synchronized void acknowledged(int producer, long firstSequence, int count, AppendResult result) {
        if (result.lastOffset() - result.baseOffset() + 1 != count) {
            violated("a batch of " + count + " values of producer " + producer + " was acknowledged as " + result);
        }
        for (int i = 0; i < count; i++) {
            completed(producer, firstSequence + i, Outcome.OK, result.baseOffset() + i, "");
        }
        acknowledged += count;
    }

    /** Records values that are no longer retried and may or may not be stored. */
    void givenUp(int producer, long firstSequence, int count) {
        for (int i = 0; i < count; i++) {
            completed(producer, firstSequence + i, Outcome.INFO, -1, "given up");
        }
    }

    private void completed(int producer, long sequence, Outcome outcome, long offset, String error) {
        recorder.write(nanos -> new Event.SendCompleted(nanos, sequence + 1, producer, outcome, offset, error));
    }

    /**
     * Records one non-empty read from a node. Each read counts as a separate consumer, whose last digit is the node's
     * number.
     */
    synchronized void read(int node, long startNanos, Records records) {
        int consumer = 10 * ++polls + node;
        recorder.write(nanos -> new Event.Polled(nanos, startNanos, consumer, PLACE, records));
        for (int i = 0; i < records.size(); i++) {
            List<Long> value = List.of((long) records.producer(i), records.sequence(i));
            readsDiffer |= !value.equals(read.computeIfAbsent(records.offset(i), offset -> value));
        }
    }

    /** Records a node's high watermark after a read barrier that was requested at {@code startNanos}. */
    void barrierPassed(int node, long startNanos, long highWatermark) {
        recorder.write(nanos -> new Event.BoundRead(nanos, startNanos, node, PLACE, true, highWatermark));
    }

    /** Records that a node acknowledged a write in a term. */
    synchronized void led(int node, int term) {
        if (leadersByTerm.computeIfAbsent(term, any -> new HashSet<>()).add(node)) {
            recorder.write(nanos -> new Event.LeaderSeen(nanos, PLACE, term, node));
        }
    }

    /** Records that records before an offset may be deleted from now on. */
    synchronized void trimming(long offset) {
        trimmedTo = Math.max(trimmedTo, offset);
    }

    /** Records the final bounds and contents of a node's log. It must be called for the first node first. */
    synchronized void holds(int node, long start, long end, Records records) {
        String extent = records.size() + " records of offsets " + start + " to " + end;
        int copy = node == FIRST_NODE ? Event.FinalRead.FROM_LEADER : node;
        recorder.write(nanos -> new Event.FinalRead(nanos, PLACE, copy, records));
        if (node == FIRST_NODE) {
            recorder.write(nanos -> new Event.FinalBounds(nanos, PLACE, copy, start, end, ""));
            firstExtent = extent;
        } else if (!extent.equals(firstExtent)) {
            violated("node " + FIRST_NODE + " has " + firstExtent + ", and node " + node + " has " + extent);
        }
        if (start > trimmedTo) {
            violated("the log of node " + node + " begins at " + start + ", and was trimmed to " + trimmedTo);
        }
    }

    synchronized void violated(String what) {
        if (violations.size() < VIOLATIONS_MAX) {
            violations.add(what);
        }
    }

    /**
     * Returns whether the simulation has already failed, so that there is no need to wait for the replicas to converge.
     */
    synchronized boolean isViolated() {
        return readsDiffer || !violations.isEmpty();
    }

    synchronized int acknowledgedCount() {
        return acknowledged;
    }

    synchronized int offsetsRead() {
        return read.size();
    }

    synchronized int terms() {
        return leadersByTerm.size();
    }

    /** Ends the history and returns its violations. {@link PartitionSimulation} checks the recovery time itself. */
    synchronized List<String> check() {
        recorder.write(nanos -> new Event.PhaseBegan(nanos, "ended"));
        recorder.close();
        List<String> found = new ArrayList<>(violations);
        CheckerSettings settings = CheckerSettings.safetyOnly().withScratch(directory);
        for (CheckResult result : Checker.check(directory, settings).results().values()) {
            String check = result.id() + " " + result.id().title() + ": ";
            result.examples().forEach(example -> found.add(check + example));
            if (result.status() == CheckResult.Status.UNKNOWN) {
                found.add(check + result.note());
            }
        }
        return found;
    }

    @Override
    public void close() {
        recorder.close();
    }
}
