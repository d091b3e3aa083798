from flotilla.v1 import common_pb2 as _common_pb2
from google.protobuf import timestamp_pb2 as _timestamp_pb2
from flotilla._rpc import status_pb2 as _status_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class AppendAck(_message.Message):
    __slots__ = ["append_time", "base_offset", "correlation_id", "duplicate", "durability", "last_offset", "leader_epoch", "log_append_time_millis"]
    APPEND_TIME_FIELD_NUMBER: _ClassVar[int]
    BASE_OFFSET_FIELD_NUMBER: _ClassVar[int]
    CORRELATION_ID_FIELD_NUMBER: _ClassVar[int]
    DUPLICATE_FIELD_NUMBER: _ClassVar[int]
    DURABILITY_FIELD_NUMBER: _ClassVar[int]
    LAST_OFFSET_FIELD_NUMBER: _ClassVar[int]
    LEADER_EPOCH_FIELD_NUMBER: _ClassVar[int]
    LOG_APPEND_TIME_MILLIS_FIELD_NUMBER: _ClassVar[int]
    append_time: _timestamp_pb2.Timestamp
    base_offset: int
    correlation_id: int
    duplicate: bool
    durability: _common_pb2.DurabilityLevel
    last_offset: int
    leader_epoch: int
    log_append_time_millis: int
    def __init__(self, correlation_id: _Optional[int] = ..., base_offset: _Optional[int] = ..., last_offset: _Optional[int] = ..., duplicate: bool = ..., leader_epoch: _Optional[int] = ..., durability: _Optional[_Union[_common_pb2.DurabilityLevel, str]] = ..., append_time: _Optional[_Union[_timestamp_pb2.Timestamp, _Mapping]] = ..., log_append_time_millis: _Optional[int] = ...) -> None: ...

class AppendBatch(_message.Message):
    __slots__ = ["conditional", "correlation_id", "record_batch", "records", "transactional_id"]
    CONDITIONAL_FIELD_NUMBER: _ClassVar[int]
    CORRELATION_ID_FIELD_NUMBER: _ClassVar[int]
    RECORDS_FIELD_NUMBER: _ClassVar[int]
    RECORD_BATCH_FIELD_NUMBER: _ClassVar[int]
    TRANSACTIONAL_ID_FIELD_NUMBER: _ClassVar[int]
    conditional: ConditionalBatch
    correlation_id: int
    record_batch: bytes
    records: _common_pb2.RecordList
    transactional_id: str
    def __init__(self, correlation_id: _Optional[int] = ..., records: _Optional[_Union[_common_pb2.RecordList, _Mapping]] = ..., record_batch: _Optional[bytes] = ..., conditional: _Optional[_Union[ConditionalBatch, _Mapping]] = ..., transactional_id: _Optional[str] = ...) -> None: ...

class AppendBatches(_message.Message):
    __slots__ = ["batches"]
    BATCHES_FIELD_NUMBER: _ClassVar[int]
    batches: _containers.RepeatedCompositeFieldContainer[LaneBatch]
    def __init__(self, batches: _Optional[_Iterable[_Union[LaneBatch, _Mapping]]] = ...) -> None: ...

class AppendClose(_message.Message):
    __slots__ = []
    def __init__(self) -> None: ...

class AppendEnd(_message.Message):
    __slots__ = ["status"]
    STATUS_FIELD_NUMBER: _ClassVar[int]
    status: _status_pb2.Status
    def __init__(self, status: _Optional[_Union[_status_pb2.Status, _Mapping]] = ...) -> None: ...

class AppendOpen(_message.Message):
    __slots__ = ["partition"]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    partition: _common_pb2.TopicPartition
    def __init__(self, partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ...) -> None: ...

class AppendOpened(_message.Message):
    __slots__ = ["leader_epoch", "max_batch_bytes", "max_batches", "max_in_flight_bytes"]
    LEADER_EPOCH_FIELD_NUMBER: _ClassVar[int]
    MAX_BATCHES_FIELD_NUMBER: _ClassVar[int]
    MAX_BATCH_BYTES_FIELD_NUMBER: _ClassVar[int]
    MAX_IN_FLIGHT_BYTES_FIELD_NUMBER: _ClassVar[int]
    leader_epoch: int
    max_batch_bytes: int
    max_batches: int
    max_in_flight_bytes: int
    def __init__(self, leader_epoch: _Optional[int] = ..., max_batch_bytes: _Optional[int] = ..., max_in_flight_bytes: _Optional[int] = ..., max_batches: _Optional[int] = ...) -> None: ...

class AppendReject(_message.Message):
    __slots__ = ["correlation_id", "status"]
    CORRELATION_ID_FIELD_NUMBER: _ClassVar[int]
    STATUS_FIELD_NUMBER: _ClassVar[int]
    correlation_id: int
    status: _status_pb2.Status
    def __init__(self, correlation_id: _Optional[int] = ..., status: _Optional[_Union[_status_pb2.Status, _Mapping]] = ...) -> None: ...

class AppendRequest(_message.Message):
    __slots__ = ["conditional", "partition", "record_batch", "records", "transactional_id"]
    CONDITIONAL_FIELD_NUMBER: _ClassVar[int]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    RECORDS_FIELD_NUMBER: _ClassVar[int]
    RECORD_BATCH_FIELD_NUMBER: _ClassVar[int]
    TRANSACTIONAL_ID_FIELD_NUMBER: _ClassVar[int]
    conditional: ConditionalBatch
    partition: _common_pb2.TopicPartition
    record_batch: bytes
    records: _common_pb2.RecordList
    transactional_id: str
    def __init__(self, partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ..., records: _Optional[_Union[_common_pb2.RecordList, _Mapping]] = ..., record_batch: _Optional[bytes] = ..., conditional: _Optional[_Union[ConditionalBatch, _Mapping]] = ..., transactional_id: _Optional[str] = ...) -> None: ...

class AppendResponse(_message.Message):
    __slots__ = ["ack"]
    ACK_FIELD_NUMBER: _ClassVar[int]
    ack: AppendAck
    def __init__(self, ack: _Optional[_Union[AppendAck, _Mapping]] = ...) -> None: ...

class AppendStreamRequest(_message.Message):
    __slots__ = ["batch", "batches", "close", "lane", "open"]
    BATCHES_FIELD_NUMBER: _ClassVar[int]
    BATCH_FIELD_NUMBER: _ClassVar[int]
    CLOSE_FIELD_NUMBER: _ClassVar[int]
    LANE_FIELD_NUMBER: _ClassVar[int]
    OPEN_FIELD_NUMBER: _ClassVar[int]
    batch: AppendBatch
    batches: AppendBatches
    close: AppendClose
    lane: int
    open: AppendOpen
    def __init__(self, open: _Optional[_Union[AppendOpen, _Mapping]] = ..., batch: _Optional[_Union[AppendBatch, _Mapping]] = ..., close: _Optional[_Union[AppendClose, _Mapping]] = ..., batches: _Optional[_Union[AppendBatches, _Mapping]] = ..., lane: _Optional[int] = ...) -> None: ...

class AppendStreamResponse(_message.Message):
    __slots__ = ["ack", "end", "go_away", "lane", "opened", "reject"]
    ACK_FIELD_NUMBER: _ClassVar[int]
    END_FIELD_NUMBER: _ClassVar[int]
    GO_AWAY_FIELD_NUMBER: _ClassVar[int]
    LANE_FIELD_NUMBER: _ClassVar[int]
    OPENED_FIELD_NUMBER: _ClassVar[int]
    REJECT_FIELD_NUMBER: _ClassVar[int]
    ack: AppendAck
    end: AppendEnd
    go_away: _common_pb2.GoAway
    lane: int
    opened: AppendOpened
    reject: AppendReject
    def __init__(self, opened: _Optional[_Union[AppendOpened, _Mapping]] = ..., ack: _Optional[_Union[AppendAck, _Mapping]] = ..., reject: _Optional[_Union[AppendReject, _Mapping]] = ..., go_away: _Optional[_Union[_common_pb2.GoAway, _Mapping]] = ..., end: _Optional[_Union[AppendEnd, _Mapping]] = ..., lane: _Optional[int] = ...) -> None: ...

class ConditionalBatch(_message.Message):
    __slots__ = ["expected_end_offset", "record_batch", "records"]
    EXPECTED_END_OFFSET_FIELD_NUMBER: _ClassVar[int]
    RECORDS_FIELD_NUMBER: _ClassVar[int]
    RECORD_BATCH_FIELD_NUMBER: _ClassVar[int]
    expected_end_offset: int
    record_batch: bytes
    records: _common_pb2.RecordList
    def __init__(self, expected_end_offset: _Optional[int] = ..., records: _Optional[_Union[_common_pb2.RecordList, _Mapping]] = ..., record_batch: _Optional[bytes] = ...) -> None: ...

class InitProducerRequest(_message.Message):
    __slots__ = []
    def __init__(self) -> None: ...

class InitProducerResponse(_message.Message):
    __slots__ = ["producer_epoch", "producer_id"]
    PRODUCER_EPOCH_FIELD_NUMBER: _ClassVar[int]
    PRODUCER_ID_FIELD_NUMBER: _ClassVar[int]
    producer_epoch: int
    producer_id: int
    def __init__(self, producer_id: _Optional[int] = ..., producer_epoch: _Optional[int] = ...) -> None: ...

class LaneBatch(_message.Message):
    __slots__ = ["batch", "lane"]
    BATCH_FIELD_NUMBER: _ClassVar[int]
    LANE_FIELD_NUMBER: _ClassVar[int]
    batch: AppendBatch
    lane: int
    def __init__(self, lane: _Optional[int] = ..., batch: _Optional[_Union[AppendBatch, _Mapping]] = ...) -> None: ...
