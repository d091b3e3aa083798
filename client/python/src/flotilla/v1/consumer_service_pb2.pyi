from flotilla.v1 import common_pb2 as _common_pb2
from google.protobuf import duration_pb2 as _duration_pb2
from flotilla._rpc import status_pb2 as _status_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor
RECORD_FORMAT_BATCHES: RecordFormat
RECORD_FORMAT_RECORDS: RecordFormat
RECORD_FORMAT_UNSPECIFIED: RecordFormat

class GetRequest(_message.Message):
    __slots__ = ["key", "partition"]
    KEY_FIELD_NUMBER: _ClassVar[int]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    key: bytes
    partition: _common_pb2.TopicPartition
    def __init__(self, partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ..., key: _Optional[bytes] = ...) -> None: ...

class GetResponse(_message.Message):
    __slots__ = ["record"]
    RECORD_FIELD_NUMBER: _ClassVar[int]
    record: _common_pb2.PositionedRecord
    def __init__(self, record: _Optional[_Union[_common_pb2.PositionedRecord, _Mapping]] = ...) -> None: ...

class ListOffsetsRequest(_message.Message):
    __slots__ = ["queries", "read_uncommitted"]
    QUERIES_FIELD_NUMBER: _ClassVar[int]
    READ_UNCOMMITTED_FIELD_NUMBER: _ClassVar[int]
    queries: _containers.RepeatedCompositeFieldContainer[OffsetQuery]
    read_uncommitted: bool
    def __init__(self, queries: _Optional[_Iterable[_Union[OffsetQuery, _Mapping]]] = ..., read_uncommitted: bool = ...) -> None: ...

class ListOffsetsResponse(_message.Message):
    __slots__ = ["answers"]
    ANSWERS_FIELD_NUMBER: _ClassVar[int]
    answers: _containers.RepeatedCompositeFieldContainer[OffsetAnswer]
    def __init__(self, answers: _Optional[_Iterable[_Union[OffsetAnswer, _Mapping]]] = ...) -> None: ...

class OffsetAnswer(_message.Message):
    __slots__ = ["error", "offset", "partition", "timestamp_millis"]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    OFFSET_FIELD_NUMBER: _ClassVar[int]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    TIMESTAMP_MILLIS_FIELD_NUMBER: _ClassVar[int]
    error: _status_pb2.Status
    offset: int
    partition: _common_pb2.TopicPartition
    timestamp_millis: int
    def __init__(self, partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ..., offset: _Optional[int] = ..., timestamp_millis: _Optional[int] = ..., error: _Optional[_Union[_status_pb2.Status, _Mapping]] = ...) -> None: ...

class OffsetQuery(_message.Message):
    __slots__ = ["earliest", "latest", "partition", "timestamp_millis"]
    class Earliest(_message.Message):
        __slots__ = []
        def __init__(self) -> None: ...
    class Latest(_message.Message):
        __slots__ = []
        def __init__(self) -> None: ...
    EARLIEST_FIELD_NUMBER: _ClassVar[int]
    LATEST_FIELD_NUMBER: _ClassVar[int]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    TIMESTAMP_MILLIS_FIELD_NUMBER: _ClassVar[int]
    earliest: OffsetQuery.Earliest
    latest: OffsetQuery.Latest
    partition: _common_pb2.TopicPartition
    timestamp_millis: int
    def __init__(self, partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ..., earliest: _Optional[_Union[OffsetQuery.Earliest, _Mapping]] = ..., latest: _Optional[_Union[OffsetQuery.Latest, _Mapping]] = ..., timestamp_millis: _Optional[int] = ...) -> None: ...

class PartitionEnd(_message.Message):
    __slots__ = ["assignment_id", "partition", "status"]
    ASSIGNMENT_ID_FIELD_NUMBER: _ClassVar[int]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    STATUS_FIELD_NUMBER: _ClassVar[int]
    assignment_id: int
    partition: _common_pb2.TopicPartition
    status: _status_pb2.Status
    def __init__(self, partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ..., assignment_id: _Optional[int] = ..., status: _Optional[_Union[_status_pb2.Status, _Mapping]] = ...) -> None: ...

class PartitionPosition(_message.Message):
    __slots__ = ["high_watermark", "log_start_offset", "next_offset", "partition"]
    HIGH_WATERMARK_FIELD_NUMBER: _ClassVar[int]
    LOG_START_OFFSET_FIELD_NUMBER: _ClassVar[int]
    NEXT_OFFSET_FIELD_NUMBER: _ClassVar[int]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    high_watermark: int
    log_start_offset: int
    next_offset: int
    partition: _common_pb2.TopicPartition
    def __init__(self, partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ..., next_offset: _Optional[int] = ..., high_watermark: _Optional[int] = ..., log_start_offset: _Optional[int] = ...) -> None: ...

class ReadAssign(_message.Message):
    __slots__ = ["assignment_id", "offset", "partition"]
    ASSIGNMENT_ID_FIELD_NUMBER: _ClassVar[int]
    OFFSET_FIELD_NUMBER: _ClassVar[int]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    assignment_id: int
    offset: int
    partition: _common_pb2.TopicPartition
    def __init__(self, partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ..., offset: _Optional[int] = ..., assignment_id: _Optional[int] = ...) -> None: ...

class ReadCredit(_message.Message):
    __slots__ = ["total_bytes_granted"]
    TOTAL_BYTES_GRANTED_FIELD_NUMBER: _ClassVar[int]
    total_bytes_granted: int
    def __init__(self, total_bytes_granted: _Optional[int] = ...) -> None: ...

class ReadHeartbeat(_message.Message):
    __slots__ = ["positions"]
    POSITIONS_FIELD_NUMBER: _ClassVar[int]
    positions: _containers.RepeatedCompositeFieldContainer[PartitionPosition]
    def __init__(self, positions: _Optional[_Iterable[_Union[PartitionPosition, _Mapping]]] = ...) -> None: ...

class ReadOpen(_message.Message):
    __slots__ = ["format", "heartbeat_interval", "max_chunk_bytes", "read_uncommitted"]
    FORMAT_FIELD_NUMBER: _ClassVar[int]
    HEARTBEAT_INTERVAL_FIELD_NUMBER: _ClassVar[int]
    MAX_CHUNK_BYTES_FIELD_NUMBER: _ClassVar[int]
    READ_UNCOMMITTED_FIELD_NUMBER: _ClassVar[int]
    format: RecordFormat
    heartbeat_interval: _duration_pb2.Duration
    max_chunk_bytes: int
    read_uncommitted: bool
    def __init__(self, format: _Optional[_Union[RecordFormat, str]] = ..., max_chunk_bytes: _Optional[int] = ..., heartbeat_interval: _Optional[_Union[_duration_pb2.Duration, _Mapping]] = ..., read_uncommitted: bool = ...) -> None: ...

class ReadOpened(_message.Message):
    __slots__ = []
    def __init__(self) -> None: ...

class ReadRequest(_message.Message):
    __slots__ = ["format", "max_bytes", "max_wait", "offset", "partition", "read_uncommitted"]
    FORMAT_FIELD_NUMBER: _ClassVar[int]
    MAX_BYTES_FIELD_NUMBER: _ClassVar[int]
    MAX_WAIT_FIELD_NUMBER: _ClassVar[int]
    OFFSET_FIELD_NUMBER: _ClassVar[int]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    READ_UNCOMMITTED_FIELD_NUMBER: _ClassVar[int]
    format: RecordFormat
    max_bytes: int
    max_wait: _duration_pb2.Duration
    offset: int
    partition: _common_pb2.TopicPartition
    read_uncommitted: bool
    def __init__(self, partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ..., offset: _Optional[int] = ..., max_bytes: _Optional[int] = ..., max_wait: _Optional[_Union[_duration_pb2.Duration, _Mapping]] = ..., format: _Optional[_Union[RecordFormat, str]] = ..., read_uncommitted: bool = ...) -> None: ...

class ReadResponse(_message.Message):
    __slots__ = ["chunk"]
    CHUNK_FIELD_NUMBER: _ClassVar[int]
    chunk: RecordChunk
    def __init__(self, chunk: _Optional[_Union[RecordChunk, _Mapping]] = ...) -> None: ...

class ReadStreamRequest(_message.Message):
    __slots__ = ["assign", "credit", "open", "unassign"]
    ASSIGN_FIELD_NUMBER: _ClassVar[int]
    CREDIT_FIELD_NUMBER: _ClassVar[int]
    OPEN_FIELD_NUMBER: _ClassVar[int]
    UNASSIGN_FIELD_NUMBER: _ClassVar[int]
    assign: ReadAssign
    credit: ReadCredit
    open: ReadOpen
    unassign: ReadUnassign
    def __init__(self, open: _Optional[_Union[ReadOpen, _Mapping]] = ..., credit: _Optional[_Union[ReadCredit, _Mapping]] = ..., assign: _Optional[_Union[ReadAssign, _Mapping]] = ..., unassign: _Optional[_Union[ReadUnassign, _Mapping]] = ...) -> None: ...

class ReadStreamResponse(_message.Message):
    __slots__ = ["chunk", "end", "go_away", "heartbeat", "opened"]
    CHUNK_FIELD_NUMBER: _ClassVar[int]
    END_FIELD_NUMBER: _ClassVar[int]
    GO_AWAY_FIELD_NUMBER: _ClassVar[int]
    HEARTBEAT_FIELD_NUMBER: _ClassVar[int]
    OPENED_FIELD_NUMBER: _ClassVar[int]
    chunk: RecordChunk
    end: PartitionEnd
    go_away: _common_pb2.GoAway
    heartbeat: ReadHeartbeat
    opened: ReadOpened
    def __init__(self, opened: _Optional[_Union[ReadOpened, _Mapping]] = ..., chunk: _Optional[_Union[RecordChunk, _Mapping]] = ..., heartbeat: _Optional[_Union[ReadHeartbeat, _Mapping]] = ..., end: _Optional[_Union[PartitionEnd, _Mapping]] = ..., go_away: _Optional[_Union[_common_pb2.GoAway, _Mapping]] = ...) -> None: ...

class ReadUnassign(_message.Message):
    __slots__ = ["partition"]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    partition: _common_pb2.TopicPartition
    def __init__(self, partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ...) -> None: ...

class RecordChunk(_message.Message):
    __slots__ = ["assignment_id", "batches", "high_watermark", "log_start_offset", "next_offset", "partition", "records"]
    ASSIGNMENT_ID_FIELD_NUMBER: _ClassVar[int]
    BATCHES_FIELD_NUMBER: _ClassVar[int]
    HIGH_WATERMARK_FIELD_NUMBER: _ClassVar[int]
    LOG_START_OFFSET_FIELD_NUMBER: _ClassVar[int]
    NEXT_OFFSET_FIELD_NUMBER: _ClassVar[int]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    RECORDS_FIELD_NUMBER: _ClassVar[int]
    assignment_id: int
    batches: bytes
    high_watermark: int
    log_start_offset: int
    next_offset: int
    partition: _common_pb2.TopicPartition
    records: _containers.RepeatedCompositeFieldContainer[_common_pb2.PositionedRecord]
    def __init__(self, partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ..., batches: _Optional[bytes] = ..., records: _Optional[_Iterable[_Union[_common_pb2.PositionedRecord, _Mapping]]] = ..., next_offset: _Optional[int] = ..., high_watermark: _Optional[int] = ..., log_start_offset: _Optional[int] = ..., assignment_id: _Optional[int] = ...) -> None: ...

class RecordFormat(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []
