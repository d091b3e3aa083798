package io.flotilla.raftlog.raft.ratis.wal.model;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What the manifest and the complete rounds say about one replica. A running broker and recovery compute it alike.
 *
 * @param committed the number of entries that are logged as committed
 * @param checkpoint the number of entries that no longer need the write-ahead log
 */
record ReplicaIndex(int term, int committed, int checkpoint, List<Slot> slots) {
    static final ReplicaIndex EMPTY = new ReplicaIndex(ReplicaLog.EMPTY.term(), 0, 0, List.of());

    /** @param position of the newest round that has the entry, or -1 if it is behind the checkpoint */
    record Slot(int term, boolean pointer, int position) {
        /** An entry that has not been seen although a later one has. Its copy may follow. */
        static final Slot MISSING = new Slot(0, false, -1);
    }

    static List<ReplicaIndex> replay(List<ReplicaIndex> replicas, Round round, Bug bug) {
        List<ReplicaIndex> next = new ArrayList<>(replicas);
        for (WalRecord record : round.records()) {
            next.set(record.replica(), next.get(record.replica()).apply(record, round.position(), bug));
        }
        return IntStream.range(0, next.size())
                .mapToObj(
                        replica -> next.get(replica).committing(round.commits().get(replica)))
                .toList();
    }

    private ReplicaIndex apply(WalRecord record, int position, Bug bug) {
        if (record instanceof WalRecord.Append append) {
            return append.index() < checkpoint ? this : appending(append, position, bug);
        }
        if (record instanceof WalRecord.Truncation cut) {
            return withTerm(Math.max(term, cut.term()))
                    .withSlots(Lists.first(slots, Math.max(checkpoint, cut.index())));
        }
        return withTerm(Math.max(term, ((WalRecord.HardState) record).term()));
    }

    private ReplicaIndex appending(WalRecord.Append append, int position, Bug bug) {
        List<Slot> next = bug == Bug.COPY_REPLACES_LATER_ENTRIES ? Lists.first(slots, append.index()) : slots;
        while (next.size() <= append.index()) {
            next = Lists.plus(next, Slot.MISSING);
        }
        return withSlots(Lists.with(next, append.index(), new Slot(append.term(), append.pointer(), position)));
    }

    private ReplicaIndex committing(int count) {
        return new ReplicaIndex(term, Math.max(committed, count), checkpoint, slots);
    }

    ReplicaIndex withTerm(int changed) {
        return new ReplicaIndex(changed, committed, checkpoint, slots);
    }

    private ReplicaIndex withSlots(List<Slot> changed) {
        return new ReplicaIndex(term, committed, checkpoint, changed);
    }

    ReplicaIndex checkpointedAt(int count) {
        List<Slot> next = IntStream.range(0, slots.size())
                .mapToObj(index -> index < count ? new Slot(slots.get(index).term(), false, -1) : slots.get(index))
                .toList();
        return new ReplicaIndex(term, Math.max(committed, count), count, next);
    }

    /** Returns what the manifest holds. */
    ReplicaIndex withoutLocations() {
        return withSlots(
                slots.stream().map(slot -> new Slot(slot.term(), false, -1)).toList());
    }

    /** Takes only the locations of entries from a round that the manifest includes. */
    static List<ReplicaIndex> locate(List<ReplicaIndex> replicas, Round round) {
        List<ReplicaIndex> next = new ArrayList<>(replicas);
        for (WalRecord.Append append : round.recordsOf(WalRecord.Append.class)) {
            ReplicaIndex replica = next.get(append.replica());
            int index = append.index();
            if (index >= replica.checkpoint
                    && index < replica.slots.size()
                    && replica.slots.get(index).term() == append.term()) {
                next.set(append.replica(), replica.appending(append, round.position(), Bug.NONE));
            }
        }
        return List.copyOf(next);
    }

    /** Returns the indexes of the entries that are in the write-ahead log before a position. */
    IntStream entriesBefore(int position) {
        return IntStream.range(checkpoint, slots.size())
                .filter(index -> slots.get(index).position() < position);
    }

    /** A needed entry without a location counts as missing. */
    ReplicaLog log() {
        return new ReplicaLog(
                term,
                IntStream.range(0, slots.size())
                        .mapToObj(
                                index -> index < checkpoint || slots.get(index).position() >= 0
                                        ? slots.get(index)
                                        : Slot.MISSING)
                        .map(Slot::term)
                        .toList());
    }
}
