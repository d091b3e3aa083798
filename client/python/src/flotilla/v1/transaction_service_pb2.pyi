from flotilla.v1 import common_pb2 as _common_pb2
from flotilla.v1 import group_service_pb2 as _group_service_pb2
from google.protobuf import duration_pb2 as _duration_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor
TRANSACTION_STATE_COMPLETE_ABORT: TransactionState
TRANSACTION_STATE_COMPLETE_COMMIT: TransactionState
TRANSACTION_STATE_EMPTY: TransactionState
TRANSACTION_STATE_ONGOING: TransactionState
TRANSACTION_STATE_PREPARE_ABORT: TransactionState
TRANSACTION_STATE_PREPARE_COMMIT: TransactionState
TRANSACTION_STATE_UNSPECIFIED: TransactionState

class AbortTransactionRequest(_message.Message):
    __slots__ = ["partition", "transactional_id"]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    TRANSACTIONAL_ID_FIELD_NUMBER: _ClassVar[int]
    partition: _common_pb2.TopicPartition
    transactional_id: str
    def __init__(self, transactional_id: _Optional[str] = ..., partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ...) -> None: ...

class AbortTransactionResponse(_message.Message):
    __slots__ = ["aborted"]
    ABORTED_FIELD_NUMBER: _ClassVar[int]
    aborted: bool
    def __init__(self, aborted: bool = ...) -> None: ...

class DescribeTransactionRequest(_message.Message):
    __slots__ = ["transactional_id"]
    TRANSACTIONAL_ID_FIELD_NUMBER: _ClassVar[int]
    transactional_id: str
    def __init__(self, transactional_id: _Optional[str] = ...) -> None: ...

class DescribeTransactionResponse(_message.Message):
    __slots__ = ["transaction"]
    TRANSACTION_FIELD_NUMBER: _ClassVar[int]
    transaction: TransactionDescription
    def __init__(self, transaction: _Optional[_Union[TransactionDescription, _Mapping]] = ...) -> None: ...

class EndTransactionRequest(_message.Message):
    __slots__ = ["commit", "producer"]
    COMMIT_FIELD_NUMBER: _ClassVar[int]
    PRODUCER_FIELD_NUMBER: _ClassVar[int]
    commit: bool
    producer: TransactionalProducerId
    def __init__(self, producer: _Optional[_Union[TransactionalProducerId, _Mapping]] = ..., commit: bool = ...) -> None: ...

class EndTransactionResponse(_message.Message):
    __slots__ = ["producer"]
    PRODUCER_FIELD_NUMBER: _ClassVar[int]
    producer: TransactionalProducerId
    def __init__(self, producer: _Optional[_Union[TransactionalProducerId, _Mapping]] = ...) -> None: ...

class InitTransactionsRequest(_message.Message):
    __slots__ = ["timeout", "transactional_id"]
    TIMEOUT_FIELD_NUMBER: _ClassVar[int]
    TRANSACTIONAL_ID_FIELD_NUMBER: _ClassVar[int]
    timeout: _duration_pb2.Duration
    transactional_id: str
    def __init__(self, transactional_id: _Optional[str] = ..., timeout: _Optional[_Union[_duration_pb2.Duration, _Mapping]] = ...) -> None: ...

class InitTransactionsResponse(_message.Message):
    __slots__ = ["producer"]
    PRODUCER_FIELD_NUMBER: _ClassVar[int]
    producer: TransactionalProducerId
    def __init__(self, producer: _Optional[_Union[TransactionalProducerId, _Mapping]] = ...) -> None: ...

class ListTransactionsRequest(_message.Message):
    __slots__ = ["include_idle"]
    INCLUDE_IDLE_FIELD_NUMBER: _ClassVar[int]
    include_idle: bool
    def __init__(self, include_idle: bool = ...) -> None: ...

class ListTransactionsResponse(_message.Message):
    __slots__ = ["hanging", "omitted_count", "transactions"]
    HANGING_FIELD_NUMBER: _ClassVar[int]
    OMITTED_COUNT_FIELD_NUMBER: _ClassVar[int]
    TRANSACTIONS_FIELD_NUMBER: _ClassVar[int]
    hanging: _containers.RepeatedCompositeFieldContainer[_group_service_pb2.OpenTransaction]
    omitted_count: int
    transactions: _containers.RepeatedCompositeFieldContainer[TransactionDescription]
    def __init__(self, transactions: _Optional[_Iterable[_Union[TransactionDescription, _Mapping]]] = ..., omitted_count: _Optional[int] = ..., hanging: _Optional[_Iterable[_Union[_group_service_pb2.OpenTransaction, _Mapping]]] = ...) -> None: ...

class StageOffsetsRequest(_message.Message):
    __slots__ = ["commit", "producer"]
    COMMIT_FIELD_NUMBER: _ClassVar[int]
    PRODUCER_FIELD_NUMBER: _ClassVar[int]
    commit: _group_service_pb2.CommitOffsetsRequest
    producer: TransactionalProducerId
    def __init__(self, producer: _Optional[_Union[TransactionalProducerId, _Mapping]] = ..., commit: _Optional[_Union[_group_service_pb2.CommitOffsetsRequest, _Mapping]] = ...) -> None: ...

class StageOffsetsResponse(_message.Message):
    __slots__ = []
    def __init__(self) -> None: ...

class TransactionDescription(_message.Message):
    __slots__ = ["groups", "open_for", "partition_count", "partitions", "producer", "state", "timeout"]
    GROUPS_FIELD_NUMBER: _ClassVar[int]
    OPEN_FOR_FIELD_NUMBER: _ClassVar[int]
    PARTITIONS_FIELD_NUMBER: _ClassVar[int]
    PARTITION_COUNT_FIELD_NUMBER: _ClassVar[int]
    PRODUCER_FIELD_NUMBER: _ClassVar[int]
    STATE_FIELD_NUMBER: _ClassVar[int]
    TIMEOUT_FIELD_NUMBER: _ClassVar[int]
    groups: _containers.RepeatedScalarFieldContainer[str]
    open_for: _duration_pb2.Duration
    partition_count: int
    partitions: _containers.RepeatedCompositeFieldContainer[_common_pb2.TopicPartition]
    producer: TransactionalProducerId
    state: TransactionState
    timeout: _duration_pb2.Duration
    def __init__(self, producer: _Optional[_Union[TransactionalProducerId, _Mapping]] = ..., state: _Optional[_Union[TransactionState, str]] = ..., timeout: _Optional[_Union[_duration_pb2.Duration, _Mapping]] = ..., open_for: _Optional[_Union[_duration_pb2.Duration, _Mapping]] = ..., partition_count: _Optional[int] = ..., partitions: _Optional[_Iterable[_Union[_common_pb2.TopicPartition, _Mapping]]] = ..., groups: _Optional[_Iterable[str]] = ...) -> None: ...

class TransactionalProducerId(_message.Message):
    __slots__ = ["producer_epoch", "producer_id", "transactional_id"]
    PRODUCER_EPOCH_FIELD_NUMBER: _ClassVar[int]
    PRODUCER_ID_FIELD_NUMBER: _ClassVar[int]
    TRANSACTIONAL_ID_FIELD_NUMBER: _ClassVar[int]
    producer_epoch: int
    producer_id: int
    transactional_id: str
    def __init__(self, transactional_id: _Optional[str] = ..., producer_id: _Optional[int] = ..., producer_epoch: _Optional[int] = ...) -> None: ...

class TransactionState(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []
