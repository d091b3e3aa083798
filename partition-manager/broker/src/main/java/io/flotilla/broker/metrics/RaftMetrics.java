package io.flotilla.broker.metrics;

import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.RaftObserver;
import io.flotilla.raftlog.raft.ratis.RatisHost;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Counts and times the events of a broker's Raft members. Recording a flush takes tens of nanoseconds; the other events are rare.
 *
 * <p>Threading: safe for all threads.
 */
final class RaftMetrics implements RaftObserver {
    private final LatencyHistogram flushes = new LatencyHistogram();
    private final LongAdder gained = new LongAdder();
    private final LongAdder lost = new LongAdder();
    private final LongAdder elections = new LongAdder();
    private final LongAdder historyConflicts = new LongAdder();

    /** By reason. All are created up front, so that the first refusal shows as an increase. */
    private final Map<String, LongAdder> refusals = RatisHost.refusalReasons().stream()
            .collect(Collectors.toUnmodifiableMap(Function.identity(), reason -> new LongAdder()));

    @Override
    public void logFlushed(long nanos) {
        flushes.record(nanos);
    }

    @Override
    public void leadershipChanged(Leadership before, Leadership now) {
        if (before.term() > 0 && now.term() > before.term()) { // from term 0 it has only learned the current term
            elections.add(now.term() - before.term());
        }
        if (now.isLeader() && !before.isLeader()) {
            gained.increment();
        } else if (before.isLeader() && !now.isLeader()) {
            lost.increment();
        }
    }

    @Override
    public void refused(String reason) {
        Objects.requireNonNull(refusals.get(reason)).increment(); // there is one for each
    }

    @Override
    public void historyConflict() {
        historyConflicts.increment();
    }

    void collect(Samples samples) {
        samples.add(Metric.RAFT_FLUSH, flushes);
        samples.add(Metric.LEADERSHIP_CHANGES, gained.sum(), "gained");
        samples.add(Metric.LEADERSHIP_CHANGES, lost.sum(), "lost");
        samples.add(Metric.ELECTIONS, elections.sum());
        samples.add(Metric.RAFT_HISTORY_CONFLICTS, historyConflicts.sum());
        refusals.forEach((reason, count) -> samples.add(Metric.RAFT_REFUSALS, count.sum(), reason));
    }
}
