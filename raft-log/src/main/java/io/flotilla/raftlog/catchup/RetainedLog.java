package io.flotilla.raftlog.catchup;

/**
 * Where a group's segments begin as of a committed entry. A replica that catches up to that entry needs none of its own before there.
 *
 * @param offset a segment boundary
 */
public record RetainedLog(long committedIndex, long offset) {}
