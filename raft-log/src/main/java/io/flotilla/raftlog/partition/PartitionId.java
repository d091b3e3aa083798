package io.flotilla.raftlog.partition;

import io.flotilla.raftlog.partition.entry.EntryFormat;
import io.flotilla.raftlog.raft.GroupId;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a partition for the lifetime of its topic. A topic that is recreated under the same name has another id.
 *
 * @param partition 0 or more
 */
public record PartitionId(UUID topicId, int partition) {
    public PartitionId {
        if (partition < 0) {
            throw new IllegalArgumentException("partition " + partition + " is negative");
        }
    }

    /** Returns the Raft group of the first incarnation. Every broker derives the same id without coordination. */
    public GroupId groupId() {
        return groupId(0);
    }

    /**
     * Returns the Raft group of an incarnation. Members of different incarnations do not recognize each other.
     *
     * @param incarnation 0 or more: how often the partition has been recovered from a single replica
     */
    public GroupId groupId(int incarnation) {
        ByteBuffer name = ByteBuffer.allocate(incarnation == 0 ? 20 : 24);
        name.putLong(topicId.getMostSignificantBits());
        name.putLong(topicId.getLeastSignificantBits());
        name.putInt(partition);
        if (incarnation != 0) {
            name.putInt(incarnation);
        }
        return new GroupId(UUID.nameUUIDFromBytes(name.array()));
    }

    /** Returns the codec for the entries of this partition's Raft log. */
    public EntryFormat entries() {
        return new EntryFormat(topicId, partition);
    }

    // Hot: the generated methods are several times slower before the optimizing compiler has run.

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PartitionId id && partition == id.partition && topicId.equals(id.topicId);
    }

    @Override
    public int hashCode() {
        return 31 * topicId.hashCode() + partition;
    }

    /** {@code <topic id>-<partition>}, the name of the replica's directory. */
    @Override
    public String toString() {
        return topicId + "-" + partition;
    }
}
