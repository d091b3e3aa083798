"""Converts the messages of the backup service."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

from flotilla._arguments import checks
from flotilla.backup_descriptions import (
    ArchiveSource,
    BackedUpTopic,
    BackupStatus,
    PointContent,
    PointSelector,
    RestorePoint,
    RestoringTopic,
)
from flotilla.v1 import backup_service_pb2 as backup


def selector(point: PointSelector | None) -> backup.PointSelector:
    if point is None:
        return backup.PointSelector()
    checks.of_type("point", point, PointSelector, "a PointSelector")
    millis = None if point.not_after is None else checks.epoch_millis("not_after", point.not_after)
    return backup.PointSelector(url=point.url, archive=point.archive, number=point.number, not_after_millis=millis)


def restore_point(wire: backup.RestorePoint) -> RestorePoint:
    time = datetime.fromtimestamp(0, UTC) + timedelta(milliseconds=wire.time_millis)
    return RestorePoint(wire.archive, wire.number, time, wire.complete)


def content(wire: backup.DescribeRestorePointResponse) -> PointContent:
    topics = tuple(
        BackedUpTopic(
            each.topic, each.partition_count, each.offset_count, each.bytes, each.download_bytes, tuple(each.stale_partitions)
        )
        for each in wire.topics
    )
    return PointContent(restore_point(wire.point), topics, wire.group_count, wire.user_count, wire.acl_count)


def status(wire: backup.GetBackupStatusResponse) -> BackupStatus:
    return BackupStatus(
        wire.url,
        wire.archive,
        restore_point(wire.newest_complete) if wire.HasField("newest_complete") else None,
        wire.age.ToTimedelta() if wire.HasField("age") else None,
        wire.unarchived_bytes,
        tuple(wire.problems),
        tuple(ArchiveSource(each.archive, each.url, each.adopted) for each in wire.sources),
        tuple(RestoringTopic(each.topic, each.partition_count, each.restored_partition_count) for each in wire.restoring),
        wire.restore_bytes_left,
        wire.replaying,
    )
