from flotilla.v1 import common_pb2 as _common_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor
RECOVERY_ACTION_LEAVE_OFFLINE: RecoveryAction
RECOVERY_ACTION_QUARANTINE: RecoveryAction
RECOVERY_ACTION_RECOVER: RecoveryAction
RECOVERY_ACTION_UNSPECIFIED: RecoveryAction

class AffectedPartition(_message.Message):
    __slots__ = ["action", "broker_id", "high_watermark", "partition"]
    ACTION_FIELD_NUMBER: _ClassVar[int]
    BROKER_ID_FIELD_NUMBER: _ClassVar[int]
    HIGH_WATERMARK_FIELD_NUMBER: _ClassVar[int]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    action: RecoveryAction
    broker_id: int
    high_watermark: int
    partition: _common_pb2.TopicPartition
    def __init__(self, partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ..., action: _Optional[_Union[RecoveryAction, str]] = ..., broker_id: _Optional[int] = ..., high_watermark: _Optional[int] = ...) -> None: ...

class RecoverClusterRequest(_message.Message):
    __slots__ = ["lost_broker_ids"]
    LOST_BROKER_IDS_FIELD_NUMBER: _ClassVar[int]
    lost_broker_ids: _containers.RepeatedScalarFieldContainer[int]
    def __init__(self, lost_broker_ids: _Optional[_Iterable[int]] = ...) -> None: ...

class RecoverClusterResponse(_message.Message):
    __slots__ = ["aborted_transaction_count", "group_count", "intact_partition_count", "lost_broker_ids", "metadata_version", "partitions", "source_broker_id", "topic_count"]
    ABORTED_TRANSACTION_COUNT_FIELD_NUMBER: _ClassVar[int]
    GROUP_COUNT_FIELD_NUMBER: _ClassVar[int]
    INTACT_PARTITION_COUNT_FIELD_NUMBER: _ClassVar[int]
    LOST_BROKER_IDS_FIELD_NUMBER: _ClassVar[int]
    METADATA_VERSION_FIELD_NUMBER: _ClassVar[int]
    PARTITIONS_FIELD_NUMBER: _ClassVar[int]
    SOURCE_BROKER_ID_FIELD_NUMBER: _ClassVar[int]
    TOPIC_COUNT_FIELD_NUMBER: _ClassVar[int]
    aborted_transaction_count: int
    group_count: int
    intact_partition_count: int
    lost_broker_ids: _containers.RepeatedScalarFieldContainer[int]
    metadata_version: int
    partitions: _containers.RepeatedCompositeFieldContainer[AffectedPartition]
    source_broker_id: int
    topic_count: int
    def __init__(self, source_broker_id: _Optional[int] = ..., lost_broker_ids: _Optional[_Iterable[int]] = ..., metadata_version: _Optional[int] = ..., topic_count: _Optional[int] = ..., group_count: _Optional[int] = ..., aborted_transaction_count: _Optional[int] = ..., intact_partition_count: _Optional[int] = ..., partitions: _Optional[_Iterable[_Union[AffectedPartition, _Mapping]]] = ...) -> None: ...

class RecoveryAction(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []
