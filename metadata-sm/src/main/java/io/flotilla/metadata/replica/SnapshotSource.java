package io.flotilla.metadata.replica;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Reads metadata snapshots from the other voters. Calls block for a bounded time.
 *
 * <p>Threading: thread-safe.
 */
@FunctionalInterface
public interface SnapshotSource {
    /** No source. The metadata's Raft log is then retained as long as a voter needs it. */
    SnapshotSource NONE = minIndex -> {
        throw new IOException("no other voter of the metadata is known");
    };

    /**
     * Requests a snapshot from the other voters, the leader first.
     *
     * @param minIndex the Raft index that the snapshot must include
     * @return the result of {@link MetadataReplica#snapshot} on that voter
     * @throws IOException if no voter provides one; a later retry may succeed
     */
    ByteBuffer read(long minIndex) throws IOException;
}
