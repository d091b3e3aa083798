package io.flotilla.client;

/** The state of a consumer group. */
public enum GroupState {
    /** The group has no members. */
    EMPTY,
    /** A member has yet to release or to receive a partition. */
    RECONCILING,
    /** Every member has its target assignment. */
    STABLE
}
