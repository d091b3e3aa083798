package io.flotilla.metadata.store;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.group.Groups;
import io.flotilla.metadata.transaction.Transactions;
import io.flotilla.raftlog.raft.LogPosition;

/**
 * An image, the consumer groups and the transactional ids at a Raft position.
 *
 * @param position the last applied entry
 * @param fetched whether it came from another voter, so that the local Raft log need not reach the position
 */
public record Snapshot(
        LogPosition position, MetadataImage image, Groups groups, Transactions transactions, boolean fetched) {

    /** Creates a locally applied snapshot without consumer groups and transactional ids. */
    public Snapshot(LogPosition position, MetadataImage image) {
        this(position, image, Groups.NONE, Transactions.NONE, false);
    }
}
