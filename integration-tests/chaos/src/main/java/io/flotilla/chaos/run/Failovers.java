package io.flotilla.chaos.run;

import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.history.PartitionName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Measures how long partitions were unavailable after a fault hit their leader: from arming the fault to the first
 * acknowledgement of a record that was sent after it. It consumes a history in time order.
 *
 * <p>Threading: confined.
 */
public final class Failovers implements Consumer<Event> {
    /** Stands in for a duration if nothing was acknowledged before the history ended. */
    public static final long NEVER = -1;

    /**
     * One partition's interruption.
     *
     * @param episode of the fault
     * @param fault   its kind
     * @param node the leader that the fault hit
     * @param millis  until the first acknowledgement, or {@link #NEVER}
     */
    public record Failover(int episode, String fault, PartitionName partition, int node, long millis) {}

    private record Leader(int term, int node) {}

    private record Outage(int episode, String fault, int node, long armedNanos) {}

    private record Sent(PartitionName partition, long nanos) {}

    private final Map<PartitionName, Leader> leaders = new HashMap<>();
    private final Map<PartitionName, List<Outage>> waiting = new HashMap<>();
    private final Map<Long, Sent> sent = new HashMap<>();
    private final Set<PartitionName> tried = new HashSet<>();
    private final List<Failover> found = new ArrayList<>();

    /** All of a history. */
    public static List<Failover> of(Iterable<Event> history) {
        Failovers failovers = new Failovers();
        history.forEach(failovers);
        return failovers.end();
    }

    @Override
    public void accept(Event event) {
        if (event instanceof Event.LeaderSeen seen) {
            leaders.merge(
                    seen.partition(),
                    new Leader(seen.term(), seen.node()),
                    (one, other) -> one.term() > other.term() ? one : other);
        } else if (event instanceof Event.FaultStep step && step.phase().equals("armed")) {
            faultArmed(step);
        } else if (event instanceof Event.SendInvoked send) {
            if (waiting.containsKey(send.partition())) {
                tried.add(send.partition());
                sent.put(send.op(), new Sent(send.partition(), send.nanos()));
            }
        } else if (event instanceof Event.SendCompleted completed) {
            Sent call = sent.remove(completed.op());
            if (call != null && completed.outcome() == Outcome.OK) {
                acknowledged(call, completed.nanos());
            }
        }
    }

    private void faultArmed(Event.FaultStep step) {
        leaders.forEach((partitionName, leader) -> {
            if (step.nodes().contains(leader.node())) {
                waiting.computeIfAbsent(partitionName, any -> new ArrayList<>())
                        .add(new Outage(step.episode(), step.fault(), leader.node(), step.nanos()));
            }
        });
    }

    private void acknowledged(Sent call, long nanos) {
        List<Outage> all = waiting.get(call.partition());
        if (all == null) {
            return;
        }
        all.removeIf(outage -> {
            boolean after = call.nanos() >= outage.armedNanos();
            if (after) {
                found.add(failover(call.partition(), outage, (nanos - outage.armedNanos()) / 1_000_000));
            }
            return after;
        });
        if (all.isEmpty()) {
            tried.remove(call.partition());
            waiting.remove(call.partition());
        }
    }

    private static Failover failover(PartitionName partitionName, Outage outage, long millis) {
        return new Failover(outage.episode(), outage.fault(), partitionName, outage.node(), millis);
    }

    /**
     * Returns the failovers in the order of their acknowledgements, followed by those that never ended although a
     * client sent.
     */
    public List<Failover> end() {
        List<Failover> all = new ArrayList<>(found);
        tried.forEach(partitionName -> waiting.getOrDefault(partitionName, List.of())
                .forEach(outage -> all.add(failover(partitionName, outage, NEVER))));
        return List.copyOf(all);
    }
}
