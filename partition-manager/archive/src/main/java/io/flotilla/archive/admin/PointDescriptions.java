package io.flotilla.archive.admin;

import io.flotilla.archive.restore.LoadedPoint;
import io.flotilla.archive.v1.PartitionPoint;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.access.Access;
import io.flotilla.metadata.archive.PointName;
import io.flotilla.protocol.v1.BackedUpTopic;
import io.flotilla.protocol.v1.DescribeRestorePointResponse;
import io.flotilla.protocol.v1.RestorePoint;
import java.util.List;

/** Converts restore points to their public messages. */
final class PointDescriptions {
    private PointDescriptions() {}

    static RestorePoint summaryOf(String archive, PointName name) {
        return RestorePoint.newBuilder()
                .setArchive(archive)
                .setNumber(name.round())
                .setTimeMillis(name.wallMillis())
                .setComplete(name.complete())
                .build();
    }

    static DescribeRestorePointResponse of(LoadedPoint point) {
        Access access = point.metadata().image().access();
        return of(point, point.topics()).toBuilder()
                .setGroupCount(point.metadata().groups().size())
                .setUserCount(access.users().size())
                .setAclCount(access.acls().all().size())
                .build();
    }

    static DescribeRestorePointResponse of(LoadedPoint point, List<Topic> topics) {
        return DescribeRestorePointResponse.newBuilder()
                .setPoint(summaryOf(point.archive(), point.name()))
                .addAllTopics(topics.stream().map(topic -> of(point, topic)).toList())
                .build();
    }

    private static BackedUpTopic of(LoadedPoint point, Topic topic) {
        List<PartitionPoint> entries = point.entriesOf(topic);
        return BackedUpTopic.newBuilder()
                .setTopic(topic.name())
                .setPartitionCount(entries.size())
                .setOffsetCount(entries.stream()
                        .mapToLong(entry -> entry.getEndOffset() - entry.getLogStartOffset())
                        .sum())
                .setBytes(entries.stream()
                        .mapToLong(entry -> entry.getArchivedBytes() + entry.getPackedBytes())
                        .sum())
                .setDownloadBytes(entries.stream()
                        .mapToLong(entry -> LoadedPoint.downloadBytes(topic, entry))
                        .sum())
                .addAllStalePartitions(entries.stream()
                        .filter(entry -> entry.getRound() != point.name().round())
                        .map(PartitionPoint::getPartition)
                        .toList())
                .build();
    }
}
