package io.flotilla.client;

/** How the partitions of a group's topics are assigned to its members. */
public enum GroupAssignor {
    /** Gives each member the same number of partitions, and moves as few as possible. */
    UNIFORM,
    /**
     * Divides each topic into ranges, in the order of the member ids. Partitions with the same number, which hold the
     * same keys, go to the same member.
     */
    RANGE
}
