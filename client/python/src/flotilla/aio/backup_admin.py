"""The continuous backup, restores and tiered storage."""

from __future__ import annotations

from typing import TypeVar
from uuid import uuid4

from google.protobuf.message import Message

from flotilla._admin import backup_wire as wire
from flotilla._arguments import checks
from flotilla._transport import methods
from flotilla._transport.calls import BrokerCalls
from flotilla._transport.methods import Method
from flotilla.backup_descriptions import BackupStatus, PartitionStorage, PointContent, PointSelector, RestorePoint
from flotilla.errors import ErrorCode, Refused
from flotilla.settings import ClientSettings
from flotilla.v1 import backup_service_pb2 as backup
from flotilla.v1 import cluster_service_pb2 as cluster

Q = TypeVar("Q", bound=Message)
R = TypeVar("R", bound=Message)

_FEATURE_LEVEL = 6
_STORE_SECONDS = 60  # longer than a broker waits for its store by default, so that the store's error arrives
_REPLAY_SECONDS = 600


class BackupAdmin:
    """Made by `Admin.backup`. The brokers call the object store, with their own credentials. Failures are LogExceptions:
    UNSUPPORTED_VERSION from brokers before release 0.4.0, and CONFLICT if the store fails or an object is damaged."""

    def __init__(self, settings: ClientSettings, calls: BrokerCalls) -> None:
        self._settings = settings
        self._calls = calls

    async def _call(self, method: Method[Q, R], request: Q, extra_seconds: float = _STORE_SECONDS) -> R:
        """Release 0.2.0 responds to an unknown method as if it were still starting, so the release is checked first."""
        timeout = self._settings.request_timeout
        described = await self._calls.at_any(methods.DESCRIBE_CLUSTER, cluster.DescribeClusterRequest(), timeout)
        if described.supported_feature_level < _FEATURE_LEVEL:
            raise Refused(ErrorCode.UNSUPPORTED_VERSION, "the broker's release has no backup; upgrade the brokers to 0.4.0 or later")
        return await self._calls.at_any(method, request, timeout, extra_seconds)

    async def status(self) -> BackupStatus:
        """Describes the backup and any restore, without calling the object store."""
        return wire.status(await self._call(methods.GET_BACKUP_STATUS, backup.GetBackupStatusRequest(), 0))

    async def storage(self, topic: str) -> list[PartitionStorage]:
        """The partitions whose leaders respond, in order; none if the cluster has no object store."""
        request = backup.DescribeTopicStorageRequest(topic=checks.text("topic", topic))
        response = await self._call(methods.DESCRIBE_TOPIC_STORAGE, request, 0)
        return [
            PartitionStorage(each.partition, each.local_bytes, each.archived_bytes, each.local_start_offset)
            for each in response.partitions
        ]

    async def list_points(self, url: str = "", archive: str = "") -> list[RestorePoint]:
        """The restore points by archive, oldest first. With a URL and no archive, those of all archives there."""
        where = PointSelector(url, archive)
        request = backup.ListRestorePointsRequest(url=where.url, archive=where.archive)
        return [wire.restore_point(each) for each in (await self._call(methods.LIST_RESTORE_POINTS, request)).points]

    async def describe(self, point: PointSelector | None = None) -> PointContent:
        """Describes what a point has."""
        request = backup.DescribeRestorePointRequest(selector=wire.selector(point))
        return wire.content(await self._call(methods.DESCRIBE_RESTORE_POINT, request))

    async def verify(self, point: PointSelector | None = None) -> PointContent:
        """Reads a whole point back and verifies every checksum."""
        content = await self.describe(point)
        exact = PointSelector(point.url if point else "", content.point.archive, content.point.number)
        request = backup.VerifyRestorePointRequest(selector=wire.selector(exact))
        while (step := await self._call(methods.VERIFY_RESTORE_POINT, request)).HasField("cursor"):
            request.cursor.CopyFrom(step.cursor)
        return content

    async def restore_cluster(self, point: PointSelector, dry_run: bool = False) -> PointContent:
        """Restores a point onto this cluster, which must have no topics. It returns when the metadata is restored, and `status`
        shows the progress of the records. A repetition continues the same restore."""
        request = backup.RestoreClusterRequest(selector=wire.selector(point), dry_run=dry_run)
        return wire.content((await self._call(methods.RESTORE_CLUSTER, request, _REPLAY_SECONDS)).restored)

    async def restore_topic(self, topic: str, new_name: str, point: PointSelector | None = None) -> PointContent:
        """Starts to restore a topic from a point of the cluster's own archive, as a new topic without group offsets."""
        request = backup.RestoreTopicRequest(
            selector=wire.selector(point),
            topic=checks.text("topic", topic),
            new_name=checks.text("new_name", new_name),
            request_id=str(uuid4()),
        )
        return wire.content((await self._call(methods.RESTORE_TOPIC, request)).restored)

    async def adopt(self, archive: str) -> None:
        """Declares that the cluster of one of the status's `sources` is gone for good. Its restore points are deleted, and its
        segments once this cluster no longer needs them."""
        await self._call(methods.ADOPT_ARCHIVE, backup.AdoptArchiveRequest(archive=checks.text("archive", archive)))
