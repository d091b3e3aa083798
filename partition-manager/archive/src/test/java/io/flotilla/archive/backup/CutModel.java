package io.flotilla.archive.backup;

import io.flotilla.archive.StateSpace;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One round of the backup, concurrent with one transaction that writes to two partitions and commits a group's offset. The first
 * partition has three replicas whose leader changes, and a replaced leader may not know it. It also gets a plain record, and is the
 * group's input, from which the application deletes what it has processed. Every message may be lost, late or repeated. The
 * coordinator decides with the real {@link CutRules}.
 */
record CutModel(Bug bug, int termMax) {
    enum Bug {
        NONE,
        MARKER_BEFORE_CAPTURE,
        LEADER_NOT_CONFIRMED,
        LEADER_CHANGE_IGNORED,
        DELETION_IGNORED
    }

    private static final List<Integer> REPLICAS = List.of(0, 1, 2);
    private static final List<String> VOTERS = List.of("0", "1", "2");
    private static final int ONGOING = 0;
    private static final int PREPARED = 1;
    private static final int COMPLETE = 2;

    // The entries of a partition. A log is a set of these bits, since their order matters only within the rules below.
    private static final int RECORD = 1;
    private static final int MARKER = 2;
    private static final int PLAIN = 4;
    private static final int DELETION = 8;

    /** The variables. Those from TERM on exist for each replica. */
    private enum Field {
        TRANSACTION,
        /** A bit for each round that a marker in flight carries. */
        MARKERS_SENT,
        REPORTED_EPOCH,
        BEGUN,
        SNAPSHOT_TRANSACTION,
        SNAPSHOT_EPOCH,
        SNAPSHOT_LOG,
        LOG,
        MARKER_EPOCH,
        SECOND_LOG,
        /** 0 for none, otherwise 1 more than the log. */
        SECOND_CUT,
        TERM,
        /** The term in which it believes that it leads, or 0. */
        LEADS,
        APPLIED,
        APPLIED_MARKER_EPOCH,
        CUT_TERM,
        CUT_LOG,
        CUT_MARKER_EPOCH,
        REPORTED_TERM,
        REPORTED_CUT
    }

    /** One character for each variable. */
    record State(String values) {
        @SuppressWarnings("EnumOrdinal")
        private static int indexOf(Field field, int replica) {
            return field.ordinal() * REPLICAS.size() + replica;
        }

        private int get(Field field) {
            return get(field, 0);
        }

        private int get(Field field, int replica) {
            return values.charAt(indexOf(field, replica));
        }

        private State with(Field field, int value) {
            return with(field, 0, value);
        }

        private State with(Field field, int replica, int value) {
            char[] changed = values.toCharArray();
            changed[indexOf(field, replica)] = (char) value;
            return new State(new String(changed));
        }

        private boolean has(Field log, int entry) {
            return (get(log) & entry) != 0;
        }
    }

    StateSpace.Result explore() {
        State initial = new State("\0".repeat(Field.values().length * REPLICAS.size()));
        for (int replica : REPLICAS) {
            initial = initial.with(Field.TERM, replica, 1);
        }
        return StateSpace.explore(
                initial.with(Field.LEADS, 0, 1).with(Field.REPORTED_EPOCH, 1), this::successors, this::violation);
    }

    private void successors(State state, StateSpace.Steps<State> steps) {
        coordinator(state, steps);
        secondPartition(state, steps);
        for (int replica : REPLICAS) {
            elections(state, replica, steps);
            if (state.get(Field.LEADS, replica) > 0) {
                leader(state, replica, steps);
            }
            if (state.get(Field.BEGUN) == 1 && state.get(Field.REPORTED_TERM, replica) == 0) {
                boolean leads = state.get(Field.LEADS, replica) > 0;
                steps.add(
                        "request reaches " + replica,
                        (leads ? cut(state, replica).with(Field.REPORTED_CUT, replica, 1) : state)
                                .with(Field.REPORTED_TERM, replica, state.get(Field.TERM, replica)));
            }
        }
    }

    private static void coordinator(State state, StateSpace.Steps<State> steps) {
        int transaction = state.get(Field.TRANSACTION);
        if (transaction == ONGOING && state.has(Field.LOG, RECORD) && state.has(Field.SECOND_LOG, RECORD)) {
            steps.add("commit", state.with(Field.TRANSACTION, PREPARED));
        }
        if (transaction == PREPARED) {
            steps.add(
                    "send markers",
                    state.with(Field.MARKERS_SENT, state.get(Field.MARKERS_SENT) | 1 << state.get(Field.BEGUN)));
            if (state.has(Field.LOG, MARKER) && state.has(Field.SECOND_LOG, MARKER)) {
                steps.add("complete", state.with(Field.TRANSACTION, COMPLETE));
            }
        }
        if (state.get(Field.BEGUN) == 0) {
            steps.add(
                    "begin round",
                    state.with(Field.BEGUN, 1)
                            .with(Field.SNAPSHOT_TRANSACTION, transaction)
                            .with(Field.SNAPSHOT_EPOCH, state.get(Field.REPORTED_EPOCH))
                            .with(Field.SNAPSHOT_LOG, state.get(Field.LOG)));
        }
    }

    private void secondPartition(State state, StateSpace.Steps<State> steps) {
        int log = state.get(Field.SECOND_LOG);
        State cut = state.get(Field.SECOND_CUT) == 0 ? state.with(Field.SECOND_CUT, log + 1) : state;
        steps.add("record in second", state.with(Field.SECOND_LOG, log | RECORD));
        if (state.has(Field.MARKERS_SENT, 1)) {
            steps.add("old marker in second", state.with(Field.SECOND_LOG, log | MARKER));
        }
        if (state.has(Field.MARKERS_SENT, 2)) {
            steps.add(
                    "new marker in second",
                    (bug == Bug.MARKER_BEFORE_CAPTURE ? state : cut).with(Field.SECOND_LOG, log | MARKER));
        }
        if (state.get(Field.BEGUN) == 1) {
            steps.add("request reaches second", cut);
        }
    }

    /** The third replica does not learn of the election. A candidate may have restarted, and so have lost its capture. */
    private void elections(State state, int candidate, StateSpace.Steps<State> steps) {
        int term = highestTerm(state) + 1;
        for (int voter : REPLICAS) {
            if (voter != candidate && term <= termMax) {
                State elected = applied(state, candidate)
                        .with(Field.TERM, candidate, term)
                        .with(Field.LEADS, candidate, term)
                        .with(Field.TERM, voter, term)
                        .with(Field.LEADS, voter, 0);
                steps.add(voter + " elects " + candidate, elected);
                if (state.get(Field.REPORTED_CUT, candidate) == 0) {
                    steps.add(
                            voter + " elects restarted " + candidate,
                            elected.with(Field.CUT_TERM, candidate, 0)
                                    .with(Field.CUT_LOG, candidate, 0)
                                    .with(Field.CUT_MARKER_EPOCH, candidate, 0));
                }
            }
        }
    }

    private static int highestTerm(State state) {
        return REPLICAS.stream()
                .mapToInt(replica -> state.get(Field.TERM, replica))
                .max()
                .orElseThrow();
    }

    private void leader(State state, int leader, StateSpace.Steps<State> steps) {
        int term = state.get(Field.LEADS, leader);
        if (term > state.get(Field.REPORTED_EPOCH) && state.get(Field.BEGUN) == 0) {
            steps.add("report leader " + leader, state.with(Field.REPORTED_EPOCH, term));
        }
        if (state.has(Field.MARKERS_SENT, 2) && bug != Bug.MARKER_BEFORE_CAPTURE) {
            steps.add("new marker reaches " + leader, cut(state, leader));
        }
        if (term < highestTerm(state)) { // it cannot commit
            return;
        }
        steps.add("record", append(state, leader, RECORD));
        if (state.get(Field.BEGUN) == 0) { // a later one need not be in the point
            steps.add("plain record", append(state, leader, PLAIN));
        }
        if (state.get(Field.TRANSACTION) != ONGOING) {
            steps.add("delete processed records", append(state, leader, DELETION));
        }
        boolean captured = state.get(Field.CUT_TERM, leader) > 0 || bug == Bug.MARKER_BEFORE_CAPTURE;
        if (!state.has(Field.LOG, MARKER)
                && (state.has(Field.MARKERS_SENT, 1) || (state.has(Field.MARKERS_SENT, 2) && captured))) {
            steps.add("marker", append(state.with(Field.MARKER_EPOCH, term), leader, MARKER));
        }
    }

    private static State append(State state, int leader, int entry) {
        return applied(state.with(Field.LOG, state.get(Field.LOG) | entry), leader);
    }

    private static State applied(State state, int replica) {
        return state.with(Field.APPLIED, replica, state.get(Field.LOG))
                .with(Field.APPLIED_MARKER_EPOCH, replica, state.get(Field.MARKER_EPOCH));
    }

    private static State cut(State state, int leader) {
        return state.get(Field.CUT_TERM, leader) > 0
                ? state
                : state.with(Field.CUT_TERM, leader, state.get(Field.LEADS, leader))
                        .with(Field.CUT_LOG, leader, state.get(Field.APPLIED, leader))
                        .with(Field.CUT_MARKER_EPOCH, leader, state.get(Field.APPLIED_MARKER_EPOCH, leader));
    }

    /** Restores every point that the coordinator could assemble now. */
    private Optional<String> violation(State state) {
        return REPLICAS.stream()
                .filter(replica -> state.get(Field.SECOND_CUT) > 0
                        && state.get(Field.REPORTED_CUT, replica) == 1
                        && accepts(state, replica))
                .flatMap(replica ->
                        restore(state, state.get(Field.CUT_LOG, replica), state.get(Field.SECOND_CUT) - 1).stream())
                .findFirst();
    }

    private boolean accepts(State state, int replica) {
        Map<String, Long> terms = REPLICAS.stream()
                .filter(each -> state.get(Field.REPORTED_TERM, each) > 0)
                .collect(Collectors.toMap(String::valueOf, each -> (long) state.get(Field.REPORTED_TERM, each)));
        int term = state.get(Field.CUT_TERM, replica);
        int markerEpoch = state.get(Field.CUT_MARKER_EPOCH, replica);
        return (bug == Bug.LEADER_NOT_CONFIRMED || CutRules.isConfirmed(term, VOTERS, terms))
                && (bug == Bug.LEADER_CHANGE_IGNORED
                        || CutRules.precedesMarkers(
                                term, state.get(Field.SNAPSHOT_EPOCH), markerEpoch == 0 ? -1 : markerEpoch))
                && (bug == Bug.DELETION_IGNORED
                        || CutRules.keepsUnprocessed(
                                (state.get(Field.CUT_LOG, replica) & DELETION) == 0 ? 0 : 1,
                                offsetOf(state.get(Field.SNAPSHOT_TRANSACTION)),
                                offsetOf(state.get(Field.TRANSACTION))));
    }

    private static int offsetOf(int transaction) {
        return transaction == ONGOING ? 0 : 1;
    }

    private static Optional<String> restore(State state, int first, int second) {
        int transaction = state.get(Field.SNAPSHOT_TRANSACTION);
        boolean processed = offsetOf(transaction) == 1;
        if ((state.get(Field.SNAPSHOT_LOG) & ~first) != 0) {
            return Optional.of("an acknowledged record is lost");
        }
        if (isCommitted(first, transaction) != processed || isCommitted(second, transaction) != processed) {
            return Optional.of("the transaction is torn");
        }
        return (first & DELETION) != 0 && !processed ? Optional.of("unprocessed input is lost") : Optional.empty();
    }

    private static boolean isCommitted(int log, int transaction) {
        return (log & RECORD) != 0 && ((log & MARKER) != 0 || transaction == PREPARED);
    }
}
