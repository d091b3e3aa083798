package io.flotilla.chaos.check.mutation;

import static io.flotilla.chaos.check.core.CheckId.C14;

import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.history.Records;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Mutations of a compacted partition, which each adds to the history. The partition has two values of key 1 at offsets 0 and
 * 2, a value and a tombstone of key 2 at 1 and 3, and a value of key 3 at 5. Correct compaction leaves offsets 2 and 5.
 */
final class CompactionMutations {
    private static final PartitionName PARTITION = new PartitionName("compacted", 0);
    private static final int PROCESS = 70;
    private static final int PRODUCER = 900_000;
    private static final long OP = 1L << 30;
    private static final int LOG_END = 6;

    private CompactionMutations() {}

    static List<Mutation> all() {
        return List.of(
                Mutation.of("compaction drops the newest value of a key", history -> add(history, kept(0, 5)), C14),
                Mutation.of("a deleted value is back", history -> add(history, kept(1, 2, 5)), C14),
                Mutation.of("compaction reorders records", history -> add(history, kept(5, 2)), C14),
                Mutation.of(
                        "compaction changes an offset", history -> add(history, kept(2).add(4, PRODUCER, 5, 0)), C14));
    }

    /** Each value's sequence number is the offset at which it was acknowledged. */
    private static Records kept(long... offsets) {
        var records = new Records();
        for (long offset : offsets) {
            records.add(offset, PRODUCER, offset, 0);
        }
        return records;
    }

    private static void add(MutableHistory history, Records finalLog) {
        history.add(
                new Event.TopicUsed(1, PARTITION.topic(), 1, 0, new TreeMap<>(Map.of("cleanup.policy", "compact"))),
                new Event.ProducerOpened(1, PROCESS, PRODUCER, true));
        send(history, 0, 1, false);
        send(history, 1, 2, false);
        send(history, 2, 1, false);
        send(history, 3, 2, true);
        send(history, 5, 3, false);
        long nanos = history.phase("ended") - 1;
        history.add(
                new Event.FinalRead(nanos, PARTITION, Event.FinalRead.FROM_LEADER, finalLog),
                new Event.FinalBounds(nanos, PARTITION, Event.FinalRead.FROM_LEADER, 0, LOG_END, ""));
    }

    private static void send(MutableHistory history, long offset, int key, boolean tombstone) {
        long nanos = history.phase("final") - LOG_END + offset;
        history.add(
                new Event.KeyChosen(nanos, PARTITION, PRODUCER, offset, key, tombstone),
                new Event.SendInvoked(nanos, OP + offset, PROCESS, PARTITION, PRODUCER, offset, 1),
                new Event.SendCompleted(nanos, OP + offset, PROCESS, Outcome.OK, offset, ""));
    }
}
