package io.flotilla.raftlog.compaction;

/**
 * This order says that a part of a log shall keep only the newest record of each key. No field falls from one order to the next.
 *
 * @param number counts a partition's compactions from 1
 * @param from the log's start when the order was applied
 * @param upTo where the part ends, which is where a segment begins
 * @param tombstonesUpTo tombstones before this offset go too
 */
public record Compaction(long number, long from, long upTo, long tombstonesUpTo) {
    public static final Compaction NONE = new Compaction(0, 0, 0, 0);
}
