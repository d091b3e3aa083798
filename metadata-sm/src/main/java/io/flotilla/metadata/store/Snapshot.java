package io.flotilla.metadata.store;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.group.Groups;
import io.flotilla.raftlog.raft.LogPosition;

/**
 * An image and the consumer groups at a Raft position.
 *
 * @param position the last applied entry
 * @param fetched whether it came from another voter, so that the local Raft log need not reach the position
 */
public record Snapshot(LogPosition position, MetadataImage image, Groups groups, boolean fetched) {
    /** Creates a locally applied snapshot without consumer groups. */
    public Snapshot(LogPosition position, MetadataImage image) {
        this(position, image, Groups.NONE, false);
    }
}
