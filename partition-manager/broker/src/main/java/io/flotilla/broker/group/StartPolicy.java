package io.flotilla.broker.group;

/** Where a group's members start reading a partition that has no committed offset, like Kafka's {@code auto.offset.reset}. */
public enum StartPolicy {
    /** At the first record. This is the default. */
    BEGINNING,
    /** After the last record. */
    END,
    /** At a position that the coordinator does not know. */
    OTHER
}
