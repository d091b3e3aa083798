package io.flotilla.raftlog.compaction;

/**
 * A replicated command to keep only the latest record of each key in a range of the log. No field decreases from one
 * compaction to the next.
 *
 * @param number numbers a partition's compactions from 1
 * @param from the log start offset when the command was applied
 * @param upTo the end of the range, which is the base offset of a segment
 * @param tombstonesUpTo tombstones before this offset are removed too
 */
public record Compaction(long number, long from, long upTo, long tombstonesUpTo) {
    public static final Compaction NONE = new Compaction(0, 0, 0, 0);
}
