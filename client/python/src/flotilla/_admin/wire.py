"""Messages of flotilla.v1 as the values that users see. Pure."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timezone

from google.protobuf.timestamp_pb2 import Timestamp

from flotilla._transport.told import address_told, partition_told
from flotilla.descriptions import (
    AffectedPartition,
    BrokerAlarm,
    BrokerAvailability,
    BrokerDescription,
    BrokerListener,
    BrokerStatus,
    ClusterDescription,
    ClusterRecoveryPlan,
    DeletedTopic,
    MovingPartition,
    OperationDescription,
    OperationState,
    PartitionDescription,
    RecoverableReplica,
    ReplicaDescription,
    ReplicaRole,
    TopicDescription,
    TopicSummary,
)
from flotilla.types import TopicPartition
from flotilla.v1 import cluster_service_pb2 as cluster
from flotilla.v1 import common_pb2 as common
from flotilla.v1 import operation_service_pb2 as operations
from flotilla.v1 import partition_service_pb2 as partitions
from flotilla.v1 import recovery_service_pb2 as recovery
from flotilla.v1 import topic_service_pb2 as topics


def to_wire(partition: TopicPartition) -> common.TopicPartition:
    return common.TopicPartition(topic=partition.topic, partition=partition.partition)


def time(wire: Timestamp) -> datetime:
    return datetime.fromtimestamp(wire.seconds + wire.nanos / 1e9, timezone.utc)


def summary(wire: topics.TopicSummary) -> TopicSummary:
    return TopicSummary(wire.name, wire.topic_id, wire.partition_count, wire.replication_factor)


def deleted_topic(wire: topics.DeletedTopic) -> DeletedTopic:
    return DeletedTopic(
        summary(wire.topic), time(wire.deleted_at), time(wire.purge_at), wire.time_left.ToTimedelta()
    )


def topic(wire: topics.TopicDescription) -> TopicDescription:
    return TopicDescription(
        wire.name,
        wire.topic_id,
        wire.replication_factor,
        dict(wire.config),
        tuple(_partition_of(wire.name, each) for each in wire.partitions),
        dict(wire.defaults),
    )


def _partition_of(name: str, wire: topics.PartitionDescription) -> PartitionDescription:
    return PartitionDescription(
        TopicPartition._make((name, wire.partition)),
        tuple(wire.replica_broker_ids),
        wire.leader_broker_id if wire.HasField("leader_broker_id") else None,
        wire.leader_epoch,
        wire.log_start_offset if wire.HasField("log_start_offset") else None,
        wire.high_watermark if wire.HasField("high_watermark") else None,
        tuple(wire.target_broker_ids),
        tuple(wire.voter_broker_ids),
        tuple(wire.in_sync.broker_ids) if wire.HasField("in_sync") else None,
    )


def described_cluster(wire: cluster.DescribeClusterResponse) -> ClusterDescription:
    return ClusterDescription(
        wire.cluster_id,
        wire.metadata_leader_broker_id if wire.HasField("metadata_leader_broker_id") else None,
        tuple(wire.metadata_voter_broker_ids),
        wire.metadata_version,
        wire.feature_level,
        tuple(sorted((broker(each) for each in wire.brokers), key=lambda each: each.broker_id)),
    )


def broker(wire: cluster.BrokerDescription) -> BrokerDescription:
    return BrokerDescription(
        wire.endpoint.broker_id,
        address_told(wire.endpoint),
        wire.rack,
        wire.directory_id,
        time(wire.registered_at),
        wire.leader_count,
        wire.replica_count,
        BrokerAvailability(
            wire.draining,
            wire.leaving,
            wire.disk_full,
            time(wire.fenced_since) if wire.HasField("fenced_since") else None,
        ),
    )


def broker_status(wire: cluster.DescribeBrokerResponse) -> BrokerStatus:
    return BrokerStatus(
        wire.broker_id,
        wire.cluster_id,
        wire.version,
        tuple(_replica(each) for each in wire.replicas),
        tuple(BrokerAlarm(each.kind, each.message, each.critical) for each in wire.alarms),
        tuple(BrokerListener(each.name, each.protocol, each.bound, each.advertised) for each in wire.listeners),
    )


def _replica(wire: cluster.ReplicaDescription) -> ReplicaDescription:
    known = {role.value for role in ReplicaRole}
    return ReplicaDescription(
        partition_told(wire.partition),
        ReplicaRole(wire.role) if wire.role in known else ReplicaRole.UNKNOWN,
        wire.leader_epoch,
        wire.log_start_offset,
        wire.high_watermark,
        wire.applied_index,
    )


def operation(
    wire: operations.Operation, remaining: Iterable[operations.MovingPartition] = ()
) -> OperationDescription:
    known = {state.value for state in OperationState}
    return OperationDescription(
        wire.operation_id,
        wire.WhichOneof("job") or "",
        _concerns(wire),
        OperationState(wire.state) if wire.state in known else OperationState.UNKNOWN,
        time(wire.started_at),
        time(wire.ended_at) if wire.HasField("ended_at") else None,
        wire.partitions_at_start,
        wire.partitions_remaining,
        wire.message,
        tuple(_moving(each) for each in remaining),
    )


def _concerns(wire: operations.Operation) -> str:
    job = wire.WhichOneof("job")
    if job == "decommission":
        return f"broker {wire.decommission.broker_id}"
    if job == "move":
        return str(partition_told(wire.move.partition))
    if job == "replication":
        return wire.replication.topic
    if job == "recover":
        return str(partition_told(wire.recover.partition))
    return "the cluster" if job == "rebalance" else ""


def _moving(wire: operations.MovingPartition) -> MovingPartition:
    return MovingPartition(
        partition_told(wire.partition),
        tuple(wire.replica_broker_ids),
        tuple(wire.target_broker_ids),
        tuple(wire.voter_broker_ids),
    )


def recoverable(wire: partitions.RecoverableReplica) -> RecoverableReplica:
    return RecoverableReplica(
        wire.broker_id,
        time(wire.fenced_since) if wire.HasField("fenced_since") else None,
        wire.unknown_because,
        wire.log_start_offset,
        wire.high_watermark,
        wire.last_index,
        wire.last_term,
        wire.failure,
    )


_RECOVERY_ACTIONS = {
    recovery.RECOVERY_ACTION_RECOVER: "recover",
    recovery.RECOVERY_ACTION_LEAVE_OFFLINE: "leave_offline",
    recovery.RECOVERY_ACTION_QUARANTINE: "quarantine",
}


def recovery_plan(wire: recovery.RecoverClusterResponse) -> ClusterRecoveryPlan:
    return ClusterRecoveryPlan(
        wire.source_broker_id,
        tuple(wire.lost_broker_ids),
        wire.metadata_version,
        wire.topic_count,
        wire.group_count,
        wire.aborted_transaction_count,
        wire.intact_partition_count,
        tuple(
            AffectedPartition(
                partition_told(each.partition),
                _RECOVERY_ACTIONS.get(each.action, "unknown"),
                each.broker_id if each.HasField("broker_id") else None,
                each.high_watermark,
            )
            for each in wire.partitions
        ),
    )
