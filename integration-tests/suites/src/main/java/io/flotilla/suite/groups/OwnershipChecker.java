package io.flotilla.suite.groups;

import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.history.Records;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks partition ownership through a history whose only readers are one consumer group. It measures the gaps between
 * owners, and reports what the general checker must tolerate because records can be deleted and members can hang:
 *
 * <ul>
 *   <li>two members own a partition at once, unless the first was killed or disconnected;
 *   <li>a partition has no owner for longer than allowed;
 *   <li>a record was never read although a later one was, counting from offset 0;
 *   <li>an owner starts reading, or a commit is accepted, below an acknowledged commit of any member.
 * </ul>
 */
final class OwnershipChecker implements Consumer<Event> {
    private static final int PROBLEMS_MAX = 20;
    private static final int NOBODY = -1;

    private final long allAssignedNanos;
    private final Duration gapMax;
    private final Map<PartitionName, PartitionState> partitions = new HashMap<>();
    private final Map<Long, OpenCommit> openCommits = new HashMap<>();
    private final List<Long> handOversNanos = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private long longestGapNanos;
    private long processed;
    private long repeated;
    private long commits;
    private long assignments;
    private long takeOvers;

    /** The state of a partition at one point in the history. */
    private static final class PartitionState {
        private int holder = NOBODY;
        private boolean holderHasRead;
        private Event.@Nullable Revoked vacated;
        private long readTo;
        private long committed;
    }

    /** A commit in flight. {@code floor} is the highest commit that had been acknowledged when it was sent. */
    private record OpenCommit(Event.CommitInvoked commit, long floor) {}

    /**
     * @param allAssignedNanos when all members had joined and received their partitions; gaps that end earlier are
     *     ignored
     * @param gapMax how long a partition may be without an owner
     */
    OwnershipChecker(long allAssignedNanos, Duration gapMax) {
        this.allAssignedNanos = allAssignedNanos;
        this.gapMax = gapMax;
    }

    @Override
    public void accept(Event event) {
        if (event instanceof Event.Assigned assigned) {
            assigned.partitions().forEach(place -> assigned(place, assigned));
        } else if (event instanceof Event.Revoked revoked) {
            revoked.partitions().forEach(place -> revoked(place, revoked));
        } else if (event instanceof Event.Polled polled) {
            polled(polled);
        } else if (event instanceof Event.CommitInvoked commit) {
            openCommits.put(commit.op(), new OpenCommit(commit, stateOf(commit.partition()).committed));
        } else if (event instanceof Event.CommitCompleted response) {
            OpenCommit open = openCommits.remove(response.op());
            if (open != null && response.outcome() == Outcome.OK) {
                committed(open.commit(), open.floor());
            }
        }
    }

    private void assigned(PartitionName place, Event.Assigned assigned) {
        PartitionState partitionState = stateOf(place);
        assignments++;
        if (partitionState.holder == assigned.consumer()) {
            report(place + " was given to consumer " + partitionState.holder + ", which had it already");
        }
        if (partitionState.vacated != null && assigned.nanos() >= allAssignedNanos) {
            noteGap(place, partitionState.vacated, assigned.nanos() - partitionState.vacated.nanos());
        }
        partitionState.holder = assigned.consumer();
        partitionState.holderHasRead = false;
        partitionState.vacated = null;
    }

    private void noteGap(PartitionName place, Event.Revoked before, long gapNanos) {
        if (gapNanos > gapMax.toNanos()) {
            report(place + " was read by nobody for " + gapNanos / 1_000_000 + " ms after consumer "
                    + before.consumer());
        }
        longestGapNanos = Math.max(longestGapNanos, gapNanos);
        if (!before.lost()) {
            handOversNanos.add(gapNanos);
        }
    }

    /**
     * A disconnected member learns late that its partition was reassigned, so only its revocation shows whether an
     * overlap was legitimate.
     */
    private void revoked(PartitionName place, Event.Revoked revoked) {
        PartitionState partitionState = stateOf(place);
        if (partitionState.holder == revoked.consumer()) {
            partitionState.holder = NOBODY;
            partitionState.vacated = revoked;
        } else if (revoked.lost()) {
            takeOvers++;
        } else {
            report(place + " was given to another while consumer " + revoked.consumer() + " still read it");
        }
    }

    private void polled(Event.Polled polled) {
        PartitionState partitionState = stateOf(polled.partition());
        Records records = polled.records();
        long from = records.offset(0);
        long to = records.offset(records.size() - 1) + 1;
        if (from > partitionState.readTo) {
            report(polled.partition() + " skips from " + partitionState.readTo + " to " + from + " at consumer "
                    + polled.consumer());
        }
        if (partitionState.holder == polled.consumer() && !partitionState.holderHasRead) {
            partitionState.holderHasRead = true;
            if (from < partitionState.committed) {
                report(polled.partition() + " begins at " + from + " with consumer " + polled.consumer() + ", though "
                        + partitionState.committed + " was committed");
            }
        }
        processed += records.size();
        repeated += Math.max(0, Math.min(to, partitionState.readTo) - from);
        partitionState.readTo = Math.max(partitionState.readTo, to);
    }

    private void committed(Event.CommitInvoked commit, long floor) {
        commits++;
        if (commit.offset() < floor) {
            report(commit.partition() + " goes back from commit " + floor + " to " + commit.offset() + " of consumer "
                    + commit.consumer());
        }
        PartitionState partitionState = stateOf(commit.partition());
        partitionState.committed = Math.max(partitionState.committed, commit.offset());
    }

    private PartitionState stateOf(PartitionName place) {
        return partitions.computeIfAbsent(place, any -> new PartitionState());
    }

    private void report(String problem) {
        if (problems.size() < PROBLEMS_MAX) {
            problems.add(problem);
        }
    }

    /** Returns at most {@value #PROBLEMS_MAX} problems, and none if the history is correct. */
    List<String> problems() {
        return List.copyOf(problems);
    }

    /** Formats the counters. A takeover is the reassignment of a partition whose previous owner has not yet noticed. */
    String counts() {
        return "processed=" + processed + " repeated=" + repeated + " commits=" + commits + " tenures=" + assignments
                + " take_overs=" + takeOvers;
    }

    /** Formats the times without an owner: after a graceful revocation, and after any revocation. */
    String gaps() {
        return String.format(
                Locale.ROOT,
                "hand_over_p50=%.3fs hand_over_p99=%.3fs longest_hand_over=%.3fs longest_gap=%.3fs",
                handOverSeconds(50),
                handOverSeconds(99),
                handOverSeconds(100),
                longestGapNanos / 1e9);
    }

    private double handOverSeconds(int percent) {
        List<Long> sorted = handOversNanos.stream().sorted().toList();
        return sorted.isEmpty() ? 0 : sorted.get(Math.min(sorted.size() - 1, sorted.size() * percent / 100)) / 1e9;
    }
}
