package io.flotilla.console.records;

import io.flotilla.console.http.Request;

/**
 * The offsets of one partition that a search has not read.
 *
 * @param to exclusive
 * @param step how many of them to read next, 1 or more
 */
record UnreadRange(int partition, long from, long to, int step) {
    static final int STEP_MAX = 1 << 24;

    /** Reads a range that an earlier response had. */
    static UnreadRange of(Request cursor) {
        return new UnreadRange(
                cursor.integer("partition"),
                cursor.number("from", Long.MAX_VALUE),
                cursor.number("to", Long.MAX_VALUE),
                Math.max(1, (int) cursor.number("step", STEP_MAX)));
    }

    long size() {
        return Math.max(0, to - from);
    }
}
