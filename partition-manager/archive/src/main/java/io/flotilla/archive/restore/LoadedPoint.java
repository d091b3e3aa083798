package io.flotilla.archive.restore;

import io.flotilla.archive.format.ArchiveObjects;
import io.flotilla.archive.format.Points;
import io.flotilla.archive.v1.PartitionPoint;
import io.flotilla.archive.v1.Point;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.archive.PointName;
import io.flotilla.metadata.store.Snapshot;
import io.flotilla.raftlog.partition.PartitionId;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A restore point with its metadata. */
public record LoadedPoint(String archive, PointName name, Snapshot metadata, Map<PartitionId, PartitionPoint> entries) {
    public static LoadedPoint read(ArchiveObjects objects, String archive, PointName name) throws IOException {
        Point point = objects.point(archive, name);
        return new LoadedPoint(archive, name, objects.metadata(point), Points.entriesOf(point));
    }

    /** Returns the topics that can be restored, by name. */
    public List<Topic> topics() {
        return metadata.image().topics().values().stream()
                .filter(topic -> !metadata.image().archive().isRestoring(topic.id()))
                .toList();
    }

    public PartitionPoint entryOf(PartitionId id) {
        return entries.getOrDefault(id, Points.uncaptured(id));
    }

    public List<PartitionPoint> entriesOf(Topic topic) {
        return topic.partitions().stream()
                .map(partition -> entryOf(topic.partitionId(partition.partition())))
                .toList();
    }

    /** Returns the bytes that a restore downloads. The archived segments of a tiered topic stay in the store. */
    public static long downloadBytes(Topic topic, PartitionPoint entry) {
        return entry.getPackedBytes() + (topic.isTiered() ? 0 : entry.getArchivedBytes());
    }
}
