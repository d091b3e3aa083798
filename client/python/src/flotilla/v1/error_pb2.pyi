from flotilla.v1 import common_pb2 as _common_pb2
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor
ERROR_REASON_BROKER_NOT_AVAILABLE: ErrorReason
ERROR_REASON_CONCURRENT_TRANSACTIONS: ErrorReason
ERROR_REASON_CONFLICT: ErrorReason
ERROR_REASON_CORRUPT_BATCH: ErrorReason
ERROR_REASON_DISK_FULL: ErrorReason
ERROR_REASON_END_OFFSET_MISMATCH: ErrorReason
ERROR_REASON_FENCED_MEMBER_EPOCH: ErrorReason
ERROR_REASON_GROUP_FULL: ErrorReason
ERROR_REASON_GROUP_NOT_EMPTY: ErrorReason
ERROR_REASON_INSTANCE_IN_USE: ErrorReason
ERROR_REASON_INTERNAL: ErrorReason
ERROR_REASON_INVALID_CONFIG: ErrorReason
ERROR_REASON_INVALID_PARTITION_COUNT: ErrorReason
ERROR_REASON_INVALID_RECORD: ErrorReason
ERROR_REASON_INVALID_REPLICATION_FACTOR: ErrorReason
ERROR_REASON_INVALID_REQUEST: ErrorReason
ERROR_REASON_INVALID_TOPIC_NAME: ErrorReason
ERROR_REASON_INVALID_TRANSACTION_STATE: ErrorReason
ERROR_REASON_INVALID_TRANSACTION_TIMEOUT: ErrorReason
ERROR_REASON_LEADER_NOT_READY: ErrorReason
ERROR_REASON_NOT_AUTHENTICATED: ErrorReason
ERROR_REASON_NOT_AUTHORIZED: ErrorReason
ERROR_REASON_NOT_LEADER: ErrorReason
ERROR_REASON_NO_QUORUM: ErrorReason
ERROR_REASON_OFFSET_METADATA_TOO_LARGE: ErrorReason
ERROR_REASON_OFFSET_OUT_OF_RANGE: ErrorReason
ERROR_REASON_OUT_OF_ORDER_SEQUENCE: ErrorReason
ERROR_REASON_OVERLOADED: ErrorReason
ERROR_REASON_PRODUCER_FENCED: ErrorReason
ERROR_REASON_RECORD_TOO_LARGE: ErrorReason
ERROR_REASON_SECURITY_DISABLED: ErrorReason
ERROR_REASON_STORAGE_FAILURE: ErrorReason
ERROR_REASON_TIMEOUT: ErrorReason
ERROR_REASON_TOPIC_ALREADY_EXISTS: ErrorReason
ERROR_REASON_TRANSACTION_ABORTABLE: ErrorReason
ERROR_REASON_UNKNOWN_BROKER: ErrorReason
ERROR_REASON_UNKNOWN_GROUP: ErrorReason
ERROR_REASON_UNKNOWN_MEMBER: ErrorReason
ERROR_REASON_UNKNOWN_OPERATION: ErrorReason
ERROR_REASON_UNKNOWN_PARTITION: ErrorReason
ERROR_REASON_UNKNOWN_PRODUCER: ErrorReason
ERROR_REASON_UNKNOWN_TOPIC: ErrorReason
ERROR_REASON_UNKNOWN_TRANSACTIONAL_ID: ErrorReason
ERROR_REASON_UNKNOWN_USER: ErrorReason
ERROR_REASON_UNSPECIFIED: ErrorReason
ERROR_REASON_UNSTABLE_OFFSETS: ErrorReason
ERROR_REASON_UNSUPPORTED_COMPRESSION: ErrorReason
ERROR_REASON_UNSUPPORTED_VERSION: ErrorReason

class NotLeader(_message.Message):
    __slots__ = ["leader", "leader_epoch", "partition"]
    LEADER_EPOCH_FIELD_NUMBER: _ClassVar[int]
    LEADER_FIELD_NUMBER: _ClassVar[int]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    leader: _common_pb2.BrokerEndpoint
    leader_epoch: int
    partition: _common_pb2.TopicPartition
    def __init__(self, partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ..., leader_epoch: _Optional[int] = ..., leader: _Optional[_Union[_common_pb2.BrokerEndpoint, _Mapping]] = ...) -> None: ...

class ErrorReason(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []
