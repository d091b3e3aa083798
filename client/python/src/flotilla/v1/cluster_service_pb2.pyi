from flotilla.v1 import access_service_pb2 as _access_service_pb2
from flotilla.v1 import common_pb2 as _common_pb2
from flotilla.v1 import operation_service_pb2 as _operation_service_pb2
from google.protobuf import duration_pb2 as _duration_pb2
from google.protobuf import timestamp_pb2 as _timestamp_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Iterable as _Iterable, Mapping as _Mapping, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor
REPLICA_ROLE_CANDIDATE: ReplicaRole
REPLICA_ROLE_FAILED: ReplicaRole
REPLICA_ROLE_FOLLOWER: ReplicaRole
REPLICA_ROLE_LEADER: ReplicaRole
REPLICA_ROLE_UNSPECIFIED: ReplicaRole

class BrokerAlarm(_message.Message):
    __slots__ = ["critical", "kind", "message"]
    CRITICAL_FIELD_NUMBER: _ClassVar[int]
    KIND_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_FIELD_NUMBER: _ClassVar[int]
    critical: bool
    kind: str
    message: str
    def __init__(self, kind: _Optional[str] = ..., message: _Optional[str] = ..., critical: bool = ...) -> None: ...

class BrokerDescription(_message.Message):
    __slots__ = ["directory_id", "disk_full", "draining", "endpoint", "fenced_since", "leader_count", "leaving", "rack", "registered_at", "replica_count"]
    DIRECTORY_ID_FIELD_NUMBER: _ClassVar[int]
    DISK_FULL_FIELD_NUMBER: _ClassVar[int]
    DRAINING_FIELD_NUMBER: _ClassVar[int]
    ENDPOINT_FIELD_NUMBER: _ClassVar[int]
    FENCED_SINCE_FIELD_NUMBER: _ClassVar[int]
    LEADER_COUNT_FIELD_NUMBER: _ClassVar[int]
    LEAVING_FIELD_NUMBER: _ClassVar[int]
    RACK_FIELD_NUMBER: _ClassVar[int]
    REGISTERED_AT_FIELD_NUMBER: _ClassVar[int]
    REPLICA_COUNT_FIELD_NUMBER: _ClassVar[int]
    directory_id: str
    disk_full: bool
    draining: bool
    endpoint: _common_pb2.BrokerEndpoint
    fenced_since: _timestamp_pb2.Timestamp
    leader_count: int
    leaving: bool
    rack: str
    registered_at: _timestamp_pb2.Timestamp
    replica_count: int
    def __init__(self, endpoint: _Optional[_Union[_common_pb2.BrokerEndpoint, _Mapping]] = ..., rack: _Optional[str] = ..., directory_id: _Optional[str] = ..., registered_at: _Optional[_Union[_timestamp_pb2.Timestamp, _Mapping]] = ..., leader_count: _Optional[int] = ..., replica_count: _Optional[int] = ..., draining: bool = ..., leaving: bool = ..., fenced_since: _Optional[_Union[_timestamp_pb2.Timestamp, _Mapping]] = ..., disk_full: bool = ...) -> None: ...

class BrokerListener(_message.Message):
    __slots__ = ["advertised", "bound", "contacted", "name", "protocol", "used_for_records"]
    ADVERTISED_FIELD_NUMBER: _ClassVar[int]
    BOUND_FIELD_NUMBER: _ClassVar[int]
    CONTACTED_FIELD_NUMBER: _ClassVar[int]
    NAME_FIELD_NUMBER: _ClassVar[int]
    PROTOCOL_FIELD_NUMBER: _ClassVar[int]
    USED_FOR_RECORDS_FIELD_NUMBER: _ClassVar[int]
    advertised: str
    bound: str
    contacted: bool
    name: str
    protocol: str
    used_for_records: bool
    def __init__(self, name: _Optional[str] = ..., protocol: _Optional[str] = ..., bound: _Optional[str] = ..., advertised: _Optional[str] = ..., contacted: bool = ..., used_for_records: bool = ...) -> None: ...

class BrokerStatistics(_message.Message):
    __slots__ = ["append_latency", "appended_bytes", "appended_records", "certificate_expires_at", "certificate_files_invalid", "disk_free_bytes", "disk_reserve_bytes", "disk_total_bytes", "fetched_bytes", "metadata_leader_broker_id", "problems"]
    APPENDED_BYTES_FIELD_NUMBER: _ClassVar[int]
    APPENDED_RECORDS_FIELD_NUMBER: _ClassVar[int]
    APPEND_LATENCY_FIELD_NUMBER: _ClassVar[int]
    CERTIFICATE_EXPIRES_AT_FIELD_NUMBER: _ClassVar[int]
    CERTIFICATE_FILES_INVALID_FIELD_NUMBER: _ClassVar[int]
    DISK_FREE_BYTES_FIELD_NUMBER: _ClassVar[int]
    DISK_RESERVE_BYTES_FIELD_NUMBER: _ClassVar[int]
    DISK_TOTAL_BYTES_FIELD_NUMBER: _ClassVar[int]
    FETCHED_BYTES_FIELD_NUMBER: _ClassVar[int]
    METADATA_LEADER_BROKER_ID_FIELD_NUMBER: _ClassVar[int]
    PROBLEMS_FIELD_NUMBER: _ClassVar[int]
    append_latency: _containers.RepeatedCompositeFieldContainer[LatencyBucket]
    appended_bytes: int
    appended_records: int
    certificate_expires_at: _timestamp_pb2.Timestamp
    certificate_files_invalid: bool
    disk_free_bytes: int
    disk_reserve_bytes: int
    disk_total_bytes: int
    fetched_bytes: int
    metadata_leader_broker_id: int
    problems: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, appended_bytes: _Optional[int] = ..., appended_records: _Optional[int] = ..., fetched_bytes: _Optional[int] = ..., append_latency: _Optional[_Iterable[_Union[LatencyBucket, _Mapping]]] = ..., disk_free_bytes: _Optional[int] = ..., disk_total_bytes: _Optional[int] = ..., disk_reserve_bytes: _Optional[int] = ..., problems: _Optional[_Iterable[str]] = ..., metadata_leader_broker_id: _Optional[int] = ..., certificate_expires_at: _Optional[_Union[_timestamp_pb2.Timestamp, _Mapping]] = ..., certificate_files_invalid: bool = ...) -> None: ...

class CheckPermissionRequest(_message.Message):
    __slots__ = ["operation", "resource_name", "resource_type"]
    OPERATION_FIELD_NUMBER: _ClassVar[int]
    RESOURCE_NAME_FIELD_NUMBER: _ClassVar[int]
    RESOURCE_TYPE_FIELD_NUMBER: _ClassVar[int]
    operation: _access_service_pb2.AccessOperation
    resource_name: str
    resource_type: _access_service_pb2.ResourceType
    def __init__(self, operation: _Optional[_Union[_access_service_pb2.AccessOperation, str]] = ..., resource_type: _Optional[_Union[_access_service_pb2.ResourceType, str]] = ..., resource_name: _Optional[str] = ...) -> None: ...

class CheckPermissionResponse(_message.Message):
    __slots__ = []
    def __init__(self) -> None: ...

class DecommissionBrokerRequest(_message.Message):
    __slots__ = ["broker_id", "operation_id"]
    BROKER_ID_FIELD_NUMBER: _ClassVar[int]
    OPERATION_ID_FIELD_NUMBER: _ClassVar[int]
    broker_id: int
    operation_id: str
    def __init__(self, broker_id: _Optional[int] = ..., operation_id: _Optional[str] = ...) -> None: ...

class DecommissionBrokerResponse(_message.Message):
    __slots__ = ["operation"]
    OPERATION_FIELD_NUMBER: _ClassVar[int]
    operation: _operation_service_pb2.Operation
    def __init__(self, operation: _Optional[_Union[_operation_service_pb2.Operation, _Mapping]] = ...) -> None: ...

class DescribeBrokerRequest(_message.Message):
    __slots__ = ["partition", "with_settings", "with_statistics"]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    WITH_SETTINGS_FIELD_NUMBER: _ClassVar[int]
    WITH_STATISTICS_FIELD_NUMBER: _ClassVar[int]
    partition: _common_pb2.TopicPartition
    with_settings: bool
    with_statistics: bool
    def __init__(self, with_statistics: bool = ..., partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ..., with_settings: bool = ...) -> None: ...

class DescribeBrokerResponse(_message.Message):
    __slots__ = ["alarms", "broker_id", "cluster_id", "listeners", "lost_replicas", "rejected_appends", "replicas", "security", "settings", "statistics", "time", "version"]
    ALARMS_FIELD_NUMBER: _ClassVar[int]
    BROKER_ID_FIELD_NUMBER: _ClassVar[int]
    CLUSTER_ID_FIELD_NUMBER: _ClassVar[int]
    LISTENERS_FIELD_NUMBER: _ClassVar[int]
    LOST_REPLICAS_FIELD_NUMBER: _ClassVar[int]
    REJECTED_APPENDS_FIELD_NUMBER: _ClassVar[int]
    REPLICAS_FIELD_NUMBER: _ClassVar[int]
    SECURITY_FIELD_NUMBER: _ClassVar[int]
    SETTINGS_FIELD_NUMBER: _ClassVar[int]
    STATISTICS_FIELD_NUMBER: _ClassVar[int]
    TIME_FIELD_NUMBER: _ClassVar[int]
    VERSION_FIELD_NUMBER: _ClassVar[int]
    alarms: _containers.RepeatedCompositeFieldContainer[BrokerAlarm]
    broker_id: int
    cluster_id: str
    listeners: _containers.RepeatedCompositeFieldContainer[BrokerListener]
    lost_replicas: _containers.RepeatedCompositeFieldContainer[_common_pb2.TopicPartition]
    rejected_appends: _containers.RepeatedCompositeFieldContainer[RejectedAppends]
    replicas: _containers.RepeatedCompositeFieldContainer[ReplicaDescription]
    security: str
    settings: _containers.RepeatedCompositeFieldContainer[StartupSetting]
    statistics: BrokerStatistics
    time: _timestamp_pb2.Timestamp
    version: str
    def __init__(self, broker_id: _Optional[int] = ..., cluster_id: _Optional[str] = ..., version: _Optional[str] = ..., replicas: _Optional[_Iterable[_Union[ReplicaDescription, _Mapping]]] = ..., statistics: _Optional[_Union[BrokerStatistics, _Mapping]] = ..., alarms: _Optional[_Iterable[_Union[BrokerAlarm, _Mapping]]] = ..., listeners: _Optional[_Iterable[_Union[BrokerListener, _Mapping]]] = ..., security: _Optional[str] = ..., lost_replicas: _Optional[_Iterable[_Union[_common_pb2.TopicPartition, _Mapping]]] = ..., rejected_appends: _Optional[_Iterable[_Union[RejectedAppends, _Mapping]]] = ..., settings: _Optional[_Iterable[_Union[StartupSetting, _Mapping]]] = ..., time: _Optional[_Union[_timestamp_pb2.Timestamp, _Mapping]] = ...) -> None: ...

class DescribeClusterRequest(_message.Message):
    __slots__ = []
    def __init__(self) -> None: ...

class DescribeClusterResponse(_message.Message):
    __slots__ = ["brokers", "cluster_id", "feature_level", "metadata_leader_broker_id", "metadata_version", "metadata_voter_broker_ids", "supported_feature_level"]
    BROKERS_FIELD_NUMBER: _ClassVar[int]
    CLUSTER_ID_FIELD_NUMBER: _ClassVar[int]
    FEATURE_LEVEL_FIELD_NUMBER: _ClassVar[int]
    METADATA_LEADER_BROKER_ID_FIELD_NUMBER: _ClassVar[int]
    METADATA_VERSION_FIELD_NUMBER: _ClassVar[int]
    METADATA_VOTER_BROKER_IDS_FIELD_NUMBER: _ClassVar[int]
    SUPPORTED_FEATURE_LEVEL_FIELD_NUMBER: _ClassVar[int]
    brokers: _containers.RepeatedCompositeFieldContainer[BrokerDescription]
    cluster_id: str
    feature_level: int
    metadata_leader_broker_id: int
    metadata_version: int
    metadata_voter_broker_ids: _containers.RepeatedScalarFieldContainer[int]
    supported_feature_level: int
    def __init__(self, cluster_id: _Optional[str] = ..., metadata_leader_broker_id: _Optional[int] = ..., metadata_voter_broker_ids: _Optional[_Iterable[int]] = ..., metadata_version: _Optional[int] = ..., brokers: _Optional[_Iterable[_Union[BrokerDescription, _Mapping]]] = ..., feature_level: _Optional[int] = ..., supported_feature_level: _Optional[int] = ...) -> None: ...

class DrainBrokerRequest(_message.Message):
    __slots__ = ["broker_id", "draining"]
    BROKER_ID_FIELD_NUMBER: _ClassVar[int]
    DRAINING_FIELD_NUMBER: _ClassVar[int]
    broker_id: int
    draining: bool
    def __init__(self, broker_id: _Optional[int] = ..., draining: bool = ...) -> None: ...

class DrainBrokerResponse(_message.Message):
    __slots__ = ["broker"]
    BROKER_FIELD_NUMBER: _ClassVar[int]
    broker: BrokerDescription
    def __init__(self, broker: _Optional[_Union[BrokerDescription, _Mapping]] = ...) -> None: ...

class FollowerProgress(_message.Message):
    __slots__ = ["broker_id", "caught_up", "lag_entries", "silent_for"]
    BROKER_ID_FIELD_NUMBER: _ClassVar[int]
    CAUGHT_UP_FIELD_NUMBER: _ClassVar[int]
    LAG_ENTRIES_FIELD_NUMBER: _ClassVar[int]
    SILENT_FOR_FIELD_NUMBER: _ClassVar[int]
    broker_id: int
    caught_up: bool
    lag_entries: int
    silent_for: _duration_pb2.Duration
    def __init__(self, broker_id: _Optional[int] = ..., lag_entries: _Optional[int] = ..., silent_for: _Optional[_Union[_duration_pb2.Duration, _Mapping]] = ..., caught_up: bool = ...) -> None: ...

class LatencyBucket(_message.Message):
    __slots__ = ["bound_seconds", "count"]
    BOUND_SECONDS_FIELD_NUMBER: _ClassVar[int]
    COUNT_FIELD_NUMBER: _ClassVar[int]
    bound_seconds: float
    count: int
    def __init__(self, bound_seconds: _Optional[float] = ..., count: _Optional[int] = ...) -> None: ...

class RebalanceClusterRequest(_message.Message):
    __slots__ = ["operation_id"]
    OPERATION_ID_FIELD_NUMBER: _ClassVar[int]
    operation_id: str
    def __init__(self, operation_id: _Optional[str] = ...) -> None: ...

class RebalanceClusterResponse(_message.Message):
    __slots__ = ["operation"]
    OPERATION_FIELD_NUMBER: _ClassVar[int]
    operation: _operation_service_pb2.Operation
    def __init__(self, operation: _Optional[_Union[_operation_service_pb2.Operation, _Mapping]] = ...) -> None: ...

class RejectedAppends(_message.Message):
    __slots__ = ["count", "duration", "reason", "topic"]
    COUNT_FIELD_NUMBER: _ClassVar[int]
    DURATION_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    TOPIC_FIELD_NUMBER: _ClassVar[int]
    count: int
    duration: _duration_pb2.Duration
    reason: str
    topic: str
    def __init__(self, topic: _Optional[str] = ..., count: _Optional[int] = ..., duration: _Optional[_Union[_duration_pb2.Duration, _Mapping]] = ..., reason: _Optional[str] = ...) -> None: ...

class ReplicaDescription(_message.Message):
    __slots__ = ["applied_index", "high_watermark", "leader_epoch", "log_start_offset", "partition", "role", "statistics"]
    APPLIED_INDEX_FIELD_NUMBER: _ClassVar[int]
    HIGH_WATERMARK_FIELD_NUMBER: _ClassVar[int]
    LEADER_EPOCH_FIELD_NUMBER: _ClassVar[int]
    LOG_START_OFFSET_FIELD_NUMBER: _ClassVar[int]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    ROLE_FIELD_NUMBER: _ClassVar[int]
    STATISTICS_FIELD_NUMBER: _ClassVar[int]
    applied_index: int
    high_watermark: int
    leader_epoch: int
    log_start_offset: int
    partition: _common_pb2.TopicPartition
    role: ReplicaRole
    statistics: ReplicaStatistics
    def __init__(self, partition: _Optional[_Union[_common_pb2.TopicPartition, _Mapping]] = ..., role: _Optional[_Union[ReplicaRole, str]] = ..., leader_epoch: _Optional[int] = ..., log_start_offset: _Optional[int] = ..., high_watermark: _Optional[int] = ..., applied_index: _Optional[int] = ..., statistics: _Optional[_Union[ReplicaStatistics, _Mapping]] = ...) -> None: ...

class ReplicaStatistics(_message.Message):
    __slots__ = ["committed_index", "failure", "followers", "last_index", "leader_broker_id", "log_bytes"]
    COMMITTED_INDEX_FIELD_NUMBER: _ClassVar[int]
    FAILURE_FIELD_NUMBER: _ClassVar[int]
    FOLLOWERS_FIELD_NUMBER: _ClassVar[int]
    LAST_INDEX_FIELD_NUMBER: _ClassVar[int]
    LEADER_BROKER_ID_FIELD_NUMBER: _ClassVar[int]
    LOG_BYTES_FIELD_NUMBER: _ClassVar[int]
    committed_index: int
    failure: str
    followers: _containers.RepeatedCompositeFieldContainer[FollowerProgress]
    last_index: int
    leader_broker_id: int
    log_bytes: int
    def __init__(self, log_bytes: _Optional[int] = ..., failure: _Optional[str] = ..., last_index: _Optional[int] = ..., committed_index: _Optional[int] = ..., followers: _Optional[_Iterable[_Union[FollowerProgress, _Mapping]]] = ..., leader_broker_id: _Optional[int] = ...) -> None: ...

class StartupSetting(_message.Message):
    __slots__ = ["is_default", "name", "value"]
    IS_DEFAULT_FIELD_NUMBER: _ClassVar[int]
    NAME_FIELD_NUMBER: _ClassVar[int]
    VALUE_FIELD_NUMBER: _ClassVar[int]
    is_default: bool
    name: str
    value: str
    def __init__(self, name: _Optional[str] = ..., value: _Optional[str] = ..., is_default: bool = ...) -> None: ...

class UpgradeClusterRequest(_message.Message):
    __slots__ = ["feature_level"]
    FEATURE_LEVEL_FIELD_NUMBER: _ClassVar[int]
    feature_level: int
    def __init__(self, feature_level: _Optional[int] = ...) -> None: ...

class UpgradeClusterResponse(_message.Message):
    __slots__ = ["feature_level"]
    FEATURE_LEVEL_FIELD_NUMBER: _ClassVar[int]
    feature_level: int
    def __init__(self, feature_level: _Optional[int] = ...) -> None: ...

class ReplicaRole(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = []
