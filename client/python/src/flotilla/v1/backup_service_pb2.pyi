from google.protobuf import duration_pb2 as _duration_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class AdoptArchiveRequest(_message.Message):
    __slots__ = ["archive"]
    ARCHIVE_FIELD_NUMBER: _ClassVar[int]
    archive: str
    def __init__(self, archive: _Optional[str] = ...) -> None: ...

class AdoptArchiveResponse(_message.Message):
    __slots__ = []
    def __init__(self) -> None: ...

class ArchiveSource(_message.Message):
    __slots__ = ["adopted", "archive", "url"]
    ADOPTED_FIELD_NUMBER: _ClassVar[int]
    ARCHIVE_FIELD_NUMBER: _ClassVar[int]
    URL_FIELD_NUMBER: _ClassVar[int]
    adopted: bool
    archive: str
    url: str
    def __init__(self, archive: _Optional[str] = ..., url: _Optional[str] = ..., adopted: bool = ...) -> None: ...

class BackedUpTopic(_message.Message):
    __slots__ = ["bytes", "download_bytes", "offset_count", "partition_count", "stale_partitions", "topic"]
    BYTES_FIELD_NUMBER: _ClassVar[int]
    DOWNLOAD_BYTES_FIELD_NUMBER: _ClassVar[int]
    OFFSET_COUNT_FIELD_NUMBER: _ClassVar[int]
    PARTITION_COUNT_FIELD_NUMBER: _ClassVar[int]
    STALE_PARTITIONS_FIELD_NUMBER: _ClassVar[int]
    TOPIC_FIELD_NUMBER: _ClassVar[int]
    bytes: int
    download_bytes: int
    offset_count: int
    partition_count: int
    stale_partitions: _containers.RepeatedScalarFieldContainer[int]
    topic: str
    def __init__(self, topic: _Optional[str] = ..., partition_count: _Optional[int] = ..., offset_count: _Optional[int] = ..., bytes: _Optional[int] = ..., download_bytes: _Optional[int] = ..., stale_partitions: _Optional[_Iterable[int]] = ...) -> None: ...

class DescribeRestorePointRequest(_message.Message):
    __slots__ = ["selector"]
    SELECTOR_FIELD_NUMBER: _ClassVar[int]
    selector: PointSelector
    def __init__(self, selector: _Optional[_Union[PointSelector, _Mapping]] = ...) -> None: ...

class DescribeRestorePointResponse(_message.Message):
    __slots__ = ["acl_count", "group_count", "point", "topics", "user_count"]
    ACL_COUNT_FIELD_NUMBER: _ClassVar[int]
    GROUP_COUNT_FIELD_NUMBER: _ClassVar[int]
    POINT_FIELD_NUMBER: _ClassVar[int]
    TOPICS_FIELD_NUMBER: _ClassVar[int]
    USER_COUNT_FIELD_NUMBER: _ClassVar[int]
    acl_count: int
    group_count: int
    point: RestorePoint
    topics: _containers.RepeatedCompositeFieldContainer[BackedUpTopic]
    user_count: int
    def __init__(self, point: _Optional[_Union[RestorePoint, _Mapping]] = ..., topics: _Optional[_Iterable[_Union[BackedUpTopic, _Mapping]]] = ..., group_count: _Optional[int] = ..., user_count: _Optional[int] = ..., acl_count: _Optional[int] = ...) -> None: ...

class DescribeTopicStorageRequest(_message.Message):
    __slots__ = ["topic"]
    TOPIC_FIELD_NUMBER: _ClassVar[int]
    topic: str
    def __init__(self, topic: _Optional[str] = ...) -> None: ...

class DescribeTopicStorageResponse(_message.Message):
    __slots__ = ["partitions"]
    PARTITIONS_FIELD_NUMBER: _ClassVar[int]
    partitions: _containers.RepeatedCompositeFieldContainer[PartitionStorage]
    def __init__(self, partitions: _Optional[_Iterable[_Union[PartitionStorage, _Mapping]]] = ...) -> None: ...

class GetBackupStatusRequest(_message.Message):
    __slots__ = []
    def __init__(self) -> None: ...

class GetBackupStatusResponse(_message.Message):
    __slots__ = ["age", "archive", "newest_complete", "problems", "replaying", "restore_bytes_left", "restoring", "sources", "unarchived_bytes", "url"]
    AGE_FIELD_NUMBER: _ClassVar[int]
    ARCHIVE_FIELD_NUMBER: _ClassVar[int]
    NEWEST_COMPLETE_FIELD_NUMBER: _ClassVar[int]
    PROBLEMS_FIELD_NUMBER: _ClassVar[int]
    REPLAYING_FIELD_NUMBER: _ClassVar[int]
    RESTORE_BYTES_LEFT_FIELD_NUMBER: _ClassVar[int]
    RESTORING_FIELD_NUMBER: _ClassVar[int]
    SOURCES_FIELD_NUMBER: _ClassVar[int]
    UNARCHIVED_BYTES_FIELD_NUMBER: _ClassVar[int]
    URL_FIELD_NUMBER: _ClassVar[int]
    age: _duration_pb2.Duration
    archive: str
    newest_complete: RestorePoint
    problems: _containers.RepeatedScalarFieldContainer[str]
    replaying: bool
    restore_bytes_left: int
    restoring: _containers.RepeatedCompositeFieldContainer[RestoringTopic]
    sources: _containers.RepeatedCompositeFieldContainer[ArchiveSource]
    unarchived_bytes: int
    url: str
    def __init__(self, url: _Optional[str] = ..., archive: _Optional[str] = ..., newest_complete: _Optional[_Union[RestorePoint, _Mapping]] = ..., age: _Optional[_Union[_duration_pb2.Duration, _Mapping]] = ..., unarchived_bytes: _Optional[int] = ..., problems: _Optional[_Iterable[str]] = ..., sources: _Optional[_Iterable[_Union[ArchiveSource, _Mapping]]] = ..., restoring: _Optional[_Iterable[_Union[RestoringTopic, _Mapping]]] = ..., restore_bytes_left: _Optional[int] = ..., replaying: bool = ...) -> None: ...

class ListRestorePointsRequest(_message.Message):
    __slots__ = ["archive", "url"]
    ARCHIVE_FIELD_NUMBER: _ClassVar[int]
    URL_FIELD_NUMBER: _ClassVar[int]
    archive: str
    url: str
    def __init__(self, url: _Optional[str] = ..., archive: _Optional[str] = ...) -> None: ...

class ListRestorePointsResponse(_message.Message):
    __slots__ = ["points"]
    POINTS_FIELD_NUMBER: _ClassVar[int]
    points: _containers.RepeatedCompositeFieldContainer[RestorePoint]
    def __init__(self, points: _Optional[_Iterable[_Union[RestorePoint, _Mapping]]] = ...) -> None: ...

class PartitionStorage(_message.Message):
    __slots__ = ["archived_bytes", "local_bytes", "local_start_offset", "partition"]
    ARCHIVED_BYTES_FIELD_NUMBER: _ClassVar[int]
    LOCAL_BYTES_FIELD_NUMBER: _ClassVar[int]
    LOCAL_START_OFFSET_FIELD_NUMBER: _ClassVar[int]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    archived_bytes: int
    local_bytes: int
    local_start_offset: int
    partition: int
    def __init__(self, partition: _Optional[int] = ..., local_bytes: _Optional[int] = ..., archived_bytes: _Optional[int] = ..., local_start_offset: _Optional[int] = ...) -> None: ...

class PointSelector(_message.Message):
    __slots__ = ["archive", "not_after_millis", "number", "url"]
    ARCHIVE_FIELD_NUMBER: _ClassVar[int]
    NOT_AFTER_MILLIS_FIELD_NUMBER: _ClassVar[int]
    NUMBER_FIELD_NUMBER: _ClassVar[int]
    URL_FIELD_NUMBER: _ClassVar[int]
    archive: str
    not_after_millis: int
    number: int
    url: str
    def __init__(self, url: _Optional[str] = ..., archive: _Optional[str] = ..., number: _Optional[int] = ..., not_after_millis: _Optional[int] = ...) -> None: ...

class RestoreClusterRequest(_message.Message):
    __slots__ = ["dry_run", "selector"]
    DRY_RUN_FIELD_NUMBER: _ClassVar[int]
    SELECTOR_FIELD_NUMBER: _ClassVar[int]
    dry_run: bool
    selector: PointSelector
    def __init__(self, selector: _Optional[_Union[PointSelector, _Mapping]] = ..., dry_run: bool = ...) -> None: ...

class RestoreClusterResponse(_message.Message):
    __slots__ = ["restored"]
    RESTORED_FIELD_NUMBER: _ClassVar[int]
    restored: DescribeRestorePointResponse
    def __init__(self, restored: _Optional[_Union[DescribeRestorePointResponse, _Mapping]] = ...) -> None: ...

class RestorePoint(_message.Message):
    __slots__ = ["archive", "complete", "number", "time_millis"]
    ARCHIVE_FIELD_NUMBER: _ClassVar[int]
    COMPLETE_FIELD_NUMBER: _ClassVar[int]
    NUMBER_FIELD_NUMBER: _ClassVar[int]
    TIME_MILLIS_FIELD_NUMBER: _ClassVar[int]
    archive: str
    complete: bool
    number: int
    time_millis: int
    def __init__(self, archive: _Optional[str] = ..., number: _Optional[int] = ..., time_millis: _Optional[int] = ..., complete: bool = ...) -> None: ...

class RestoreTopicRequest(_message.Message):
    __slots__ = ["new_name", "request_id", "selector", "topic"]
    NEW_NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SELECTOR_FIELD_NUMBER: _ClassVar[int]
    TOPIC_FIELD_NUMBER: _ClassVar[int]
    new_name: str
    request_id: str
    selector: PointSelector
    topic: str
    def __init__(self, selector: _Optional[_Union[PointSelector, _Mapping]] = ..., topic: _Optional[str] = ..., new_name: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class RestoreTopicResponse(_message.Message):
    __slots__ = ["restored"]
    RESTORED_FIELD_NUMBER: _ClassVar[int]
    restored: DescribeRestorePointResponse
    def __init__(self, restored: _Optional[_Union[DescribeRestorePointResponse, _Mapping]] = ...) -> None: ...

class RestoringTopic(_message.Message):
    __slots__ = ["partition_count", "restored_partition_count", "topic"]
    PARTITION_COUNT_FIELD_NUMBER: _ClassVar[int]
    RESTORED_PARTITION_COUNT_FIELD_NUMBER: _ClassVar[int]
    TOPIC_FIELD_NUMBER: _ClassVar[int]
    partition_count: int
    restored_partition_count: int
    topic: str
    def __init__(self, topic: _Optional[str] = ..., partition_count: _Optional[int] = ..., restored_partition_count: _Optional[int] = ...) -> None: ...

class VerificationCursor(_message.Message):
    __slots__ = ["offset", "partition_count"]
    OFFSET_FIELD_NUMBER: _ClassVar[int]
    PARTITION_COUNT_FIELD_NUMBER: _ClassVar[int]
    offset: int
    partition_count: int
    def __init__(self, partition_count: _Optional[int] = ..., offset: _Optional[int] = ...) -> None: ...

class VerifyRestorePointRequest(_message.Message):
    __slots__ = ["cursor", "selector"]
    CURSOR_FIELD_NUMBER: _ClassVar[int]
    SELECTOR_FIELD_NUMBER: _ClassVar[int]
    cursor: VerificationCursor
    selector: PointSelector
    def __init__(self, selector: _Optional[_Union[PointSelector, _Mapping]] = ..., cursor: _Optional[_Union[VerificationCursor, _Mapping]] = ...) -> None: ...

class VerifyRestorePointResponse(_message.Message):
    __slots__ = ["bytes", "cursor"]
    BYTES_FIELD_NUMBER: _ClassVar[int]
    CURSOR_FIELD_NUMBER: _ClassVar[int]
    bytes: int
    cursor: VerificationCursor
    def __init__(self, cursor: _Optional[_Union[VerificationCursor, _Mapping]] = ..., bytes: _Optional[int] = ...) -> None: ...
