package io.flotilla.suite.pairs;

import java.util.Locale;

/** An ordinary event in the life of a partition, after which a fault is injected. */
enum PairEvent {
    ELECTION,
    PURGE,
    ROLL,
    COMPACTION,
    VOTERS;

    /** Whether the event puts a configuration entry into the Raft log. */
    boolean writesConfiguration() {
        return this == ELECTION || this == VOTERS;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
