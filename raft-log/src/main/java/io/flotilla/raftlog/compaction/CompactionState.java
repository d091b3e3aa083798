package io.flotilla.raftlog.compaction;

/**
 * A partition's replicated state about the compactions in its log.
 *
 * @param agingUpTo the tombstones before this offset are the next to be removed
 * @param agingSinceMillis the time of the compaction that removed the records they delete, in milliseconds since the
 *     epoch
 */
public record CompactionState(Compaction newest, long agingUpTo, long agingSinceMillis) {
    public static final CompactionState NONE = new CompactionState(Compaction.NONE, 0, 0);

    /** Applies the next compaction command, unless another one or the log start offset has overtaken it. */
    public CompactionState with(long logStartOffset, long upTo, long tombstonesUpTo, long atMillis) {
        if (upTo <= logStartOffset || upTo < newest.upTo() || tombstonesUpTo < newest.tombstonesUpTo()) {
            return this;
        }
        Compaction next = new Compaction(newest.number() + 1, logStartOffset, upTo, tombstonesUpTo);
        return tombstonesUpTo >= agingUpTo
                ? new CompactionState(next, upTo, atMillis)
                : new CompactionState(next, agingUpTo, agingSinceMillis);
    }

    /**
     * Returns the state from which a leader plans the next compaction: the log's last record does not expire, even if
     * it is a tombstone. Kafka keeps that record in the active segment, and its clients rely on it to reach the end.
     */
    public CompactionState keepingLastRecord(long logEndOffset) {
        long expiringUpTo = Math.max(newest.tombstonesUpTo(), Math.min(agingUpTo, logEndOffset - 1));
        return new CompactionState(newest, expiringUpTo, agingSinceMillis);
    }
}
