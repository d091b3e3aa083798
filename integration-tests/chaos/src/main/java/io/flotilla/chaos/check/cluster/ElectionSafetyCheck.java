package io.flotilla.chaos.check.cluster;

import io.flotilla.chaos.check.core.Check;
import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.FaultTimeline;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Event.LeaderSeen;
import io.flotilla.chaos.history.Event.VoteSeen;
import io.flotilla.chaos.history.PartitionName;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks Raft's election safety (C23): a partition has at most one leader per term, and a broker votes at most once per
 * term. Elections during N34 are ignored, because that fault rolls back the terms and votes of a majority.
 */
public final class ElectionSafetyCheck implements Check {
    private record Term(PartitionName partition, int term) {}

    private record Ballot(PartitionName partition, int term, int node) {}

    private final FaultTimeline faultTimeline;
    private final Violations violations;
    private final Map<Term, LeaderSeen> leaders = new HashMap<>();
    private final Map<Ballot, VoteSeen> votes = new HashMap<>();

    public ElectionSafetyCheck(FaultTimeline faultTimeline, Violations violations) {
        this.faultTimeline = faultTimeline;
        this.violations = violations;
    }

    @Override
    public void accept(Event event) {
        if (event instanceof LeaderSeen seen && !faultTimeline.isActive(FaultId.RESTORE_ALL)) {
            violations.checked(CheckId.C23);
            LeaderSeen first = leaders.putIfAbsent(new Term(seen.partition(), seen.term()), seen);
            if (first != null && first.node() != seen.node()) {
                violations.add(
                        CheckId.C23,
                        seen.nanos(),
                        seen.partition(),
                        -1,
                        0,
                        "nodes " + first.node() + " and " + seen.node() + " lead in term " + seen.term());
            }
        } else if (event instanceof VoteSeen seen && !faultTimeline.isActive(FaultId.RESTORE_ALL)) {
            violations.checked(CheckId.C23);
            VoteSeen first = votes.putIfAbsent(new Ballot(seen.partition(), seen.term(), seen.node()), seen);
            if (first != null && first.candidate() != seen.candidate()) {
                violations.add(
                        CheckId.C23,
                        seen.nanos(),
                        seen.partition(),
                        -1,
                        0,
                        "node " + seen.node() + " voted for " + first.candidate() + " and for " + seen.candidate()
                                + " in term " + seen.term());
            }
        }
    }
}
