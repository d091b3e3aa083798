package io.flotilla.raftlog.partition.rules;

import io.flotilla.raftlog.compaction.Compaction;
import io.flotilla.raftlog.compaction.CompactionState;
import io.flotilla.raftlog.segment.SegmentDescription;
import java.util.List;
import java.util.Optional;

/** A compaction that is due by the leader's clock. The leader replicates this decision. */
public record CompactionDue(long upTo, long tombstonesUpTo) {
    /**
     * @param closed the closed segments from the log start offset on, after all earlier compactions have finished
     * @param nowMillis the cluster time, in milliseconds since the epoch
     */
    public static Optional<CompactionDue> of(
            List<SegmentDescription> closed,
            CompactionState compactions,
            AppendTimes appended,
            CleanupSettings settings,
            long nowMillis) {
        if (!settings.compacted() || closed.isEmpty()) {
            return Optional.empty();
        }
        Compaction last = compactions.newest();
        long cleanBytes = 0;
        long dirtyBytes = 0;
        long upTo = last.upTo();
        for (SegmentDescription segment : closed) {
            if (segment.endOffset() <= last.upTo()) {
                cleanBytes += segment.bytes();
            } else if (appended.ageOf(segment.endOffset() - 1, nowMillis) >= settings.lagMillisMin()) {
                dirtyBytes += segment.bytes();
                upTo = segment.endOffset();
            } else {
                break;
            }
        }
        long start = closed.get(0).baseOffset();
        boolean aged = nowMillis - compactions.agingSinceMillis() >= settings.tombstoneMillis();
        long tombstonesUpTo = aged ? compactions.agingUpTo() : last.tombstonesUpTo();
        boolean overdue = appended.ageOf(Math.max(start, last.upTo()), nowMillis) >= settings.lagMillisMax();
        if (dirtyBytes > 0 && (overdue || dirtyBytes >= settings.dirtyRatioMin() * (cleanBytes + dirtyBytes))) {
            return Optional.of(new CompactionDue(upTo, tombstonesUpTo));
        }
        return cleanBytes > 0 && tombstonesUpTo > last.tombstonesUpTo()
                ? Optional.of(new CompactionDue(last.upTo(), tombstonesUpTo))
                : Optional.empty();
    }
}
