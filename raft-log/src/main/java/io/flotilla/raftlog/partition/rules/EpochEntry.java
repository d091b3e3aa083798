package io.flotilla.raftlog.partition.rules;

/**
 * The start of a leader epoch.
 *
 * @param epoch the Raft term, as clients know it
 * @param startOffset the offset of the first record appended in that epoch
 */
public record EpochEntry(int epoch, long startOffset) {}
