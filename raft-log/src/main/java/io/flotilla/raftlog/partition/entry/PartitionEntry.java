package io.flotilla.raftlog.partition.entry;

import java.io.IOException;

/** What a partition's Raft group replicates: one entry of its log. {@link EntryHeader} has the form they share. */
public sealed interface PartitionEntry permits AppendEntry, AdvanceLogStart, RollSegment, Compact, BatchPart {
    /** Steady time of the proposer, milliseconds since the epoch. */
    long proposedAtMillis();

    <R> R match(Cases<R> cases) throws IOException;

    /** One method for each kind. */
    interface Cases<R> {
        R append(AppendEntry entry) throws IOException;

        R advanceLogStart(AdvanceLogStart entry) throws IOException;

        R rollSegment(RollSegment entry) throws IOException;

        R compact(Compact entry);

        R batchPart(BatchPart entry) throws IOException;
    }
}
