package io.flotilla.archive.format;

import io.flotilla.archive.v1.PartitionPoint;
import io.flotilla.archive.v1.Point;
import io.flotilla.metadata.archive.PointName;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** Pure functions of restore points. */
public final class Points {
    private Points() {}

    public static PartitionId idOf(PartitionPoint entry) {
        return new PartitionId(UUID.fromString(entry.getTopicId()), entry.getPartition());
    }

    /** Returns the entry of a partition that has never been captured. */
    public static PartitionPoint uncaptured(PartitionId id) {
        return PartitionPoint.newBuilder()
                .setTopicId(id.topicId().toString())
                .setPartition(id.partition())
                .build();
    }

    public static Map<PartitionId, PartitionPoint> entriesOf(Point point) {
        return point.getPartitionsList().stream().collect(Collectors.toMap(Points::idOf, entry -> entry));
    }

    /** Sorts points by their rounds, and leaves out those that a later one shows were never committed. */
    public static List<PointName> chainOf(Collection<PointName> listed) {
        List<PointName> newestFirst = listed.stream()
                .sorted(Comparator.comparingLong(PointName::round).reversed())
                .toList();
        Deque<PointName> chain = new ArrayDeque<>();
        for (PointName point : newestFirst) {
            if (chain.isEmpty() || point.round() <= chain.getFirst().previousRound()) {
                chain.addFirst(point);
            }
        }
        return List.copyOf(chain);
    }
}
