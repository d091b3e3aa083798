package io.flotilla.simulation.storage;

/**
 * What the storage must still have after a power cut at one point in time.
 *
 * @param presence whether the replica must exist
 * @param joined whether the replica, if it exists, must know that it has joined its Raft group
 * @param durable the index up to which the Raft log may have been purged; later entries are replayed
 * @param committed the index of the last entry that may have been applied
 * @param raft the entries
 */
record DurabilityContract(Presence presence, boolean joined, long durable, long committed, ModelRaftLog raft) {
    /** Whether a replica must exist. */
    enum Presence {
        ABSENT,
        /** It is being created or deleted, so it may be absent or complete. */
        EITHER,
        PRESENT
    }
}
