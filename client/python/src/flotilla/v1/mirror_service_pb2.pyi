from flotilla.v1 import common_pb2 as _common_pb2
from flotilla.v1 import group_service_pb2 as _group_service_pb2
from google.protobuf import duration_pb2 as _duration_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class AdvanceMirrorStartRequest(_message.Message):
    __slots__ = ["end_offset", "log_start_offset", "partition", "source_topic_id"]
    END_OFFSET_FIELD_NUMBER: _ClassVar[int]
    LOG_START_OFFSET_FIELD_NUMBER: _ClassVar[int]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    SOURCE_TOPIC_ID_FIELD_NUMBER: _ClassVar[int]
    end_offset: int
    log_start_offset: int
    partition: _common_pb2.TopicPartition
    source_topic_id: str
    def __init__(self, partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ..., source_topic_id: _Optional[str] = ..., end_offset: _Optional[int] = ..., log_start_offset: _Optional[int] = ...) -> None: ...

class AdvanceMirrorStartResponse(_message.Message):
    __slots__ = []
    def __init__(self) -> None: ...

class AppendMirroredRequest(_message.Message):
    __slots__ = ["partition", "record_batches", "source_topic_id"]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    RECORD_BATCHES_FIELD_NUMBER: _ClassVar[int]
    SOURCE_TOPIC_ID_FIELD_NUMBER: _ClassVar[int]
    partition: _common_pb2.TopicPartition
    record_batches: _containers.RepeatedScalarFieldContainer[bytes]
    source_topic_id: str
    def __init__(self, partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ..., source_topic_id: _Optional[str] = ..., record_batches: _Optional[_Iterable[bytes]] = ...) -> None: ...

class AppendMirroredResponse(_message.Message):
    __slots__ = []
    def __init__(self) -> None: ...

class CopyGroupOffsetsRequest(_message.Message):
    __slots__ = ["group", "offsets", "overwrite"]
    GROUP_FIELD_NUMBER: _ClassVar[int]
    OFFSETS_FIELD_NUMBER: _ClassVar[int]
    OVERWRITE_FIELD_NUMBER: _ClassVar[int]
    group: str
    offsets: _containers.RepeatedCompositeFieldContainer[_group_service_pb2.OffsetToCommit]
    overwrite: bool
    def __init__(self, group: _Optional[str] = ..., offsets: _Optional[_Iterable[_Union[_group_service_pb2.OffsetToCommit, _Mapping]]] = ..., overwrite: bool = ...) -> None: ...

class CopyGroupOffsetsResponse(_message.Message):
    __slots__ = ["kept_count"]
    KEPT_COUNT_FIELD_NUMBER: _ClassVar[int]
    kept_count: int
    def __init__(self, kept_count: _Optional[int] = ...) -> None: ...

class GetMirrorTailRequest(_message.Message):
    __slots__ = ["partition"]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    partition: _common_pb2.TopicPartition
    def __init__(self, partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ...) -> None: ...

class GetMirrorTailResponse(_message.Message):
    __slots__ = ["end_offset", "gap_offset", "last_record", "log_start_offset"]
    END_OFFSET_FIELD_NUMBER: _ClassVar[int]
    GAP_OFFSET_FIELD_NUMBER: _ClassVar[int]
    LAST_RECORD_FIELD_NUMBER: _ClassVar[int]
    LOG_START_OFFSET_FIELD_NUMBER: _ClassVar[int]
    end_offset: int
    gap_offset: int
    last_record: _common_pb2.PositionedRecord
    log_start_offset: int
    def __init__(self, log_start_offset: _Optional[int] = ..., end_offset: _Optional[int] = ..., gap_offset: _Optional[int] = ..., last_record: _Optional[_Union[_common_pb2.PositionedRecord, _Mapping]] = ...) -> None: ...

class ListMirrorsRequest(_message.Message):
    __slots__ = []
    def __init__(self) -> None: ...

class ListMirrorsResponse(_message.Message):
    __slots__ = ["problems", "topics"]
    PROBLEMS_FIELD_NUMBER: _ClassVar[int]
    TOPICS_FIELD_NUMBER: _ClassVar[int]
    problems: _containers.RepeatedScalarFieldContainer[str]
    topics: _containers.RepeatedCompositeFieldContainer[MirrorTopic]
    def __init__(self, topics: _Optional[_Iterable[_Union[MirrorTopic, _Mapping]]] = ..., problems: _Optional[_Iterable[str]] = ...) -> None: ...

class MirrorProgress(_message.Message):
    __slots__ = ["catching_up", "lag", "lag_offsets", "source", "source_offsets", "stopped_count", "stopped_partitions", "tombstone_age_max", "topic"]
    CATCHING_UP_FIELD_NUMBER: _ClassVar[int]
    LAG_FIELD_NUMBER: _ClassVar[int]
    LAG_OFFSETS_FIELD_NUMBER: _ClassVar[int]
    SOURCE_FIELD_NUMBER: _ClassVar[int]
    SOURCE_OFFSETS_FIELD_NUMBER: _ClassVar[int]
    STOPPED_COUNT_FIELD_NUMBER: _ClassVar[int]
    STOPPED_PARTITIONS_FIELD_NUMBER: _ClassVar[int]
    TOMBSTONE_AGE_MAX_FIELD_NUMBER: _ClassVar[int]
    TOPIC_FIELD_NUMBER: _ClassVar[int]
    catching_up: bool
    lag: _duration_pb2.Duration
    lag_offsets: int
    source: str
    source_offsets: int
    stopped_count: int
    stopped_partitions: _containers.RepeatedCompositeFieldContainer[StoppedPartition]
    tombstone_age_max: _duration_pb2.Duration
    topic: str
    def __init__(self, topic: _Optional[str] = ..., source: _Optional[str] = ..., source_offsets: _Optional[int] = ..., lag_offsets: _Optional[int] = ..., lag: _Optional[_Union[_duration_pb2.Duration, _Mapping]] = ..., catching_up: bool = ..., stopped_count: _Optional[int] = ..., stopped_partitions: _Optional[_Iterable[_Union[StoppedPartition, _Mapping]]] = ..., tombstone_age_max: _Optional[_Union[_duration_pb2.Duration, _Mapping]] = ...) -> None: ...

class MirrorTopic(_message.Message):
    __slots__ = ["progress", "source_topic_id", "topic", "unreported_for"]
    PROGRESS_FIELD_NUMBER: _ClassVar[int]
    SOURCE_TOPIC_ID_FIELD_NUMBER: _ClassVar[int]
    TOPIC_FIELD_NUMBER: _ClassVar[int]
    UNREPORTED_FOR_FIELD_NUMBER: _ClassVar[int]
    progress: MirrorProgress
    source_topic_id: str
    topic: str
    unreported_for: _duration_pb2.Duration
    def __init__(self, topic: _Optional[str] = ..., source_topic_id: _Optional[str] = ..., unreported_for: _Optional[_Union[_duration_pb2.Duration, _Mapping]] = ..., progress: _Optional[_Union[MirrorProgress, _Mapping]] = ...) -> None: ...

class ReportMirrorRequest(_message.Message):
    __slots__ = ["mirror_id", "problems", "topics"]
    MIRROR_ID_FIELD_NUMBER: _ClassVar[int]
    PROBLEMS_FIELD_NUMBER: _ClassVar[int]
    TOPICS_FIELD_NUMBER: _ClassVar[int]
    mirror_id: str
    problems: _containers.RepeatedScalarFieldContainer[str]
    topics: _containers.RepeatedCompositeFieldContainer[MirrorProgress]
    def __init__(self, mirror_id: _Optional[str] = ..., topics: _Optional[_Iterable[_Union[MirrorProgress, _Mapping]]] = ..., problems: _Optional[_Iterable[str]] = ...) -> None: ...

class ReportMirrorResponse(_message.Message):
    __slots__ = []
    def __init__(self) -> None: ...

class StoppedPartition(_message.Message):
    __slots__ = ["partition", "reason"]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    partition: int
    reason: str
    def __init__(self, partition: _Optional[int] = ..., reason: _Optional[str] = ...) -> None: ...
