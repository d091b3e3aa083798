package io.flotilla.client;

/** A replica's role in its Raft group. */
public enum ReplicaRole {
    LEADER,
    FOLLOWER,
    CANDIDATE,
    /** Stopped after a failure; its broker's log has the cause. */
    FAILED,
    /** A role of a newer broker that this client does not know. */
    UNKNOWN
}
