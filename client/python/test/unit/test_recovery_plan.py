"""The result of a cluster recovery."""

from flotilla import AffectedPartition, ClusterRecoveryPlan, TopicPartition
from flotilla._admin import wire
from flotilla.v1 import recovery_service_pb2 as recovery


def test_a_partition_without_a_replica_has_no_broker() -> None:
    orders = TopicPartition("orders", 0)
    offline = recovery.AffectedPartition(partition=wire.to_wire(orders), action=recovery.RECOVERY_ACTION_LEAVE_OFFLINE)
    response = recovery.RecoverClusterResponse(source_broker_id=1, lost_broker_ids=[2, 3], partitions=[offline])

    expected = AffectedPartition(orders, "leave_offline", None, 0)
    assert wire.recovery_plan(response) == ClusterRecoveryPlan(1, (2, 3), 0, 0, 0, 0, 0, (expected,))
