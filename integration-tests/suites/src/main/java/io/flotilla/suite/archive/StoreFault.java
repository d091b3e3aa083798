package io.flotilla.suite.archive;

/** What a {@link TestStore} does to the calls of the brokers. */
enum StoreFault {
    NONE,
    /** No connection is served, or the directory is an empty mount point. */
    DOWN,
    /** Half of the calls fail with 500. */
    ERRORS,
    SLOW_DOWN,
    /** A third of the calls get no response. */
    TIMEOUTS,
    /** Half of the PUTs take effect only after their callers have given up. */
    LATE_PUTS,
    /** A third of the objects have a changed bit on their way in or out. */
    CHANGED_BYTES,
    /** Every PUT fails. */
    FULL,
    /** Every call takes 50 ms longer. */
    DISTANT,
    /** Every call takes a second longer. */
    SLOW
}
