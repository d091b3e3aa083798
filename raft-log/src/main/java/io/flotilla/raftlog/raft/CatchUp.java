package io.flotilla.raftlog.raft;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * Fetches and installs a snapshot for a member that needs entries the other members have purged. It is the state
 * machine's part of InstallSnapshot. The state in use does not change until {@link #install}.
 */
public interface CatchUp {
    /**
     * Fetches another member's state to the local disk. Must not block, and may run concurrently with all other calls.
     *
     * @param minIndex the snapshot must include this entry
     * @return completes with the snapshot's position once it is complete and durable; a restart opens it even if
     *     {@link #install} was not called. Fails if no member provides one, and the leader then repeats its request
     */
    CompletableFuture<LogPosition> fetch(long minIndex);

    /**
     * Switches to the last fetched snapshot, unless the state in use is at least as new. Never runs concurrently with
     * {@link ReplicatedState#apply} or the calls that are serialized with it.
     *
     * @return the position of the state now in use
     */
    LogPosition install() throws IOException;

    /**
     * Returns the position of the last fetched snapshot, {@link LogPosition#NONE} if there is none. While that is still
     * the durable position, the member's own log need not reach it.
     */
    LogPosition fetchedPosition() throws IOException;

    /**
     * Returns whether a new member should start from a snapshot even if the leader's log has all entries. A fetch can be
     * throttled; the log cannot, because commits may depend on it. Must not block.
     */
    default boolean prefersSnapshot() {
        return false;
    }

    /** Returns whether an operator has limited the rate at which other members fetch this one's state. Must not block. */
    default boolean throttlesPeers() {
        return false;
    }
}
