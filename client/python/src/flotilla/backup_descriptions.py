"""The backup, its restore points and tiered storage. All are immutable; times are in UTC."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from flotilla._arguments import checks


@dataclass(frozen=True)
class PointSelector:
    """Selects a restore point; by default the newest complete one of the cluster's own archive.

    - `url`: the store, such as `s3://bucket/prefix`; empty for the one that the cluster uses
    - `archive`: needed if that store has the archives of several other clusters
    - `number`: of a point, which may be partial
    - `not_after`: selects the newest complete point at or before this time
    """

    url: str = ""
    archive: str = ""
    number: int | None = None
    not_after: datetime | None = None

    def __post_init__(self) -> None:
        checks.text("url", self.url, may_be_empty=True)
        checks.text("archive", self.archive, may_be_empty=True)
        if self.number is not None:
            checks.whole("number", self.number)
        if self.not_after is not None:
            checks.epoch_millis("not_after", self.not_after)
            if self.number is not None:
                raise ValueError(f"number {self.number} and not_after {self.not_after} are both set; give only one")


@dataclass(frozen=True)
class RestorePoint:
    """A consistent state of a whole cluster, with every record that was acknowledged before `time`. It is not `complete` if some
    partitions were unavailable, and are older than the rest."""

    archive: str
    number: int
    time: datetime
    complete: bool


@dataclass(frozen=True)
class BackedUpTopic:
    """A topic in a point. A restore downloads `download_bytes` of it; the rest of a tiered topic stays in the store.
    `stale_partitions` are older than the point."""

    name: str
    partition_count: int
    offset_count: int
    bytes: int
    download_bytes: int
    stale_partitions: tuple[int, ...]


@dataclass(frozen=True)
class PointContent:
    """What a restore point has."""

    point: RestorePoint
    topics: tuple[BackedUpTopic, ...]
    group_count: int
    user_count: int
    acl_count: int


@dataclass(frozen=True)
class ArchiveSource:
    """The archive of an earlier cluster, from which this one may read records."""

    archive: str
    url: str
    adopted: bool


@dataclass(frozen=True)
class RestoringTopic:
    """A topic that accepts no appends yet. A partition is restored when it has all its replicas."""

    name: str
    partition_count: int
    restored_partition_count: int


@dataclass(frozen=True)
class BackupStatus:
    """The state of the backup.

    - `url`, `archive`: the store and the id of the cluster's archive; empty without a backup
    - `age`: the time since the newest complete point, or since the backup started
    - `unarchived_bytes`: the size of the closed segments that have yet to be uploaded
    - `restore_bytes_left`: what has yet to be downloaded or replicated for the `restoring` topics
    - `replaying`: a restore of the cluster is replaying its metadata, or was interrupted there and must be repeated
    """

    url: str
    archive: str
    newest_complete: RestorePoint | None
    age: timedelta | None
    unarchived_bytes: int
    problems: tuple[str, ...]
    sources: tuple[ArchiveSource, ...]
    restoring: tuple[RestoringTopic, ...]
    restore_bytes_left: int
    replaying: bool


@dataclass(frozen=True)
class PartitionStorage:
    """Where the records of a partition are. Those before `local_start_offset` are only in the object store."""

    partition: int
    local_bytes: int
    archived_bytes: int
    local_start_offset: int
