"""The continuous backup, restores and tiered storage."""

from __future__ import annotations

from flotilla import aio
from flotilla._transport.loop_thread import LoopThread
from flotilla.backup_descriptions import BackupStatus, PartitionStorage, PointContent, PointSelector, RestorePoint


class BackupAdmin:
    """Made by `Admin.backup`. The brokers call the object store, with their own credentials. Failures are LogExceptions:
    UNSUPPORTED_VERSION from brokers before release 0.4.0, and CONFLICT if the store fails or an object is damaged.
    Each call blocks, and any thread may make it."""

    def __init__(self, admin: aio.BackupAdmin, thread: LoopThread) -> None:
        self._admin = admin
        self._thread = thread

    def status(self) -> BackupStatus:
        """Describes the backup and any restore, without calling the object store."""
        return self._thread.run(self._admin.status())

    def storage(self, topic: str) -> list[PartitionStorage]:
        """The partitions whose leaders respond, in order; none if the cluster has no object store."""
        return self._thread.run(self._admin.storage(topic))

    def list_points(self, url: str = "", archive: str = "") -> list[RestorePoint]:
        """The restore points by archive, oldest first. With a URL and no archive, those of all archives there."""
        return self._thread.run(self._admin.list_points(url, archive))

    def describe(self, point: PointSelector | None = None) -> PointContent:
        """Describes what a point has."""
        return self._thread.run(self._admin.describe(point))

    def verify(self, point: PointSelector | None = None) -> PointContent:
        """Reads a whole point back and verifies every checksum."""
        return self._thread.run(self._admin.verify(point))

    def restore_cluster(self, point: PointSelector, dry_run: bool = False) -> PointContent:
        """Restores a point onto this cluster, which must have no topics. It returns when the metadata is restored, and `status`
        shows the progress of the records. A repetition continues the same restore."""
        return self._thread.run(self._admin.restore_cluster(point, dry_run))

    def restore_topic(self, topic: str, new_name: str, point: PointSelector | None = None) -> PointContent:
        """Starts to restore a topic from a point of the cluster's own archive, as a new topic without group offsets."""
        return self._thread.run(self._admin.restore_topic(topic, new_name, point))

    def adopt(self, archive: str) -> None:
        """Declares that the cluster of one of the status's `sources` is gone for good. Its restore points are deleted, and its
        segments once this cluster no longer needs them."""
        self._thread.run(self._admin.adopt(archive))
