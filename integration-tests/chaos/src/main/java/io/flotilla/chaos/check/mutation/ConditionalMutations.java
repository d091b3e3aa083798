package io.flotilla.chaos.check.mutation;

import static io.flotilla.chaos.check.core.CheckId.C22;
import static io.flotilla.chaos.check.core.CheckId.C27;
import static io.flotilla.chaos.check.core.CheckId.C3;

import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.history.Records;
import java.util.List;

/**
 * Mutations of a partition with conditional appends, which each adds to the history. Writers race for offset 0 with one record each.
 * The first wins and the second is refused; a mutation decides what happens to a third.
 */
final class ConditionalMutations {
    private static final PartitionName PARTITION = new PartitionName("conditional", 0);
    private static final int PROCESS = 80;
    private static final int PRODUCER = 910_000;
    private static final long OP = 1L << 31;

    private ConditionalMutations() {}

    static List<Mutation> all() {
        return List.of(
                Mutation.of("two racing writers both win", history -> race(history, Outcome.OK, 2, 0, 2), C27),
                Mutation.of("a refused append is stored", history -> race(history, Outcome.FAIL, 1, 0, 2), C3),
                Mutation.of("a refusal names a wrong end offset", history -> race(history, Outcome.FAIL, 2, 0), C27),
                Mutation.of(
                        "a late append ignores its condition", history -> race(history, Outcome.INFO, -1, 0, 2), C27),
                Mutation.of("no writer loses a race", ConditionalMutations::noRace, C22));
    }

    private static void race(MutableHistory history, Outcome third, long endOffset, int... storedWriters) {
        append(history, 0, Outcome.OK, 1);
        append(history, 1, Outcome.FAIL, 1);
        append(history, 2, third, endOffset);
        finalLog(history, storedWriters);
    }

    private static void noRace(MutableHistory history) {
        append(history, 0, Outcome.OK, 1);
        finalLog(history, 0);
    }

    private static void append(MutableHistory history, int writer, Outcome outcome, long endOffset) {
        long nanos = history.phase("final") - 2;
        int process = PROCESS + writer;
        long offset = outcome == Outcome.OK ? endOffset - 1 : -1;
        history.add(
                new Event.ConditionalInvoked(nanos, process, PARTITION, PRODUCER + writer, 0, 1, 0),
                new Event.SendInvoked(nanos, OP, process, PARTITION, PRODUCER + writer, 0, 1),
                new Event.ConditionalCompleted(nanos + 1, process, outcome, endOffset),
                new Event.SendCompleted(nanos + 1, OP, process, outcome, offset, ""));
    }

    private static void finalLog(MutableHistory history, int... writers) {
        var records = new Records();
        for (int writer : writers) {
            records.add(records.size(), PRODUCER + writer, 0, 0);
        }
        long nanos = history.phase("ended") - 1;
        history.add(
                new Event.FinalRead(nanos, PARTITION, Event.FinalRead.FROM_LEADER, records),
                new Event.FinalBounds(nanos, PARTITION, Event.FinalRead.FROM_LEADER, 0, records.size(), ""));
    }
}
